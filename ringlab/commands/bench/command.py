"""The command line of `ringlab bench`."""

import argparse
import time

from ...algorithms import ALGORITHMS
from ...timing.bench import former
from ...timing.bench import table as table_words
from ...timing.bench.rows import OWN_RING, RANKS, SIZES, WIRES, compare
from ...verdicts import BadInput
from ...wires.choice import AUTO

QUICK = {"ranks": [2], "sizes": ["4KiB", "1MiB", "16MiB"], "wires": ["shm"], "turns": 3}  # where nothing else is asked
USUAL = {"ranks": list(RANKS), "sizes": list(SIZES), "wires": list(WIRES), "turns": None}


def add_arguments(parser):
    """Add the options of `ringlab bench` to an argument parser."""
    from . import ddp, interaction, virtual

    parser.formatter_class = argparse.RawDescriptionHelpFormatter
    parser.epilog = (
        "KB and MB are 1000 and 1,000,000 bytes, KiB and MiB 1024 and 1,048,576. 'resident' buffers lie in shared\n"
        "memory from the start, 'private' ones are copied in and out, with the copies timed (a pipe needs neither).\n"
        "Other benchmarks: `ringlab bench interaction`, `ringlab bench virtual` and `ringlab bench ddp`."
    )
    subjects = parser.add_subparsers(dest="subject", metavar="interaction | virtual | ddp")
    for name, module, text in (
        (
            "interaction",
            interaction,
            "response times of the import, the first and later calls, the player, a trace and a notebook",
        ),
        ("virtual", virtual, "the speed of the simulator, in events per second"),
        ("ddp", ddp, "a PyTorch DDP training step, compared with Gloo: time and peak memory"),
    ):
        subject = subjects.add_parser(name, help=text, description=text[0].upper() + text[1:] + ".")
        module.add_arguments(subject)
        subject.set_defaults(play=module.command)
    words = {"metavar": "LIST", "type": _words}
    parser.add_argument("--ranks", **words, help="numbers of ranks (default: 2,4,8)")
    parser.add_argument("--sizes", **words, help=f"buffer sizes (default: {','.join(SIZES)})")
    parser.add_argument("--wires", **words, help="ringlab's transports: shm,pipe,mpi (default: shm,pipe)")
    parser.add_argument("--hosts", metavar="FILE", help="for mpi: a hostfile with lines such as: node1 slots=4")
    parser.add_argument(
        "--against",
        default=["mpich", "openmpi", "gloo"],
        **words,
        help="libraries to compare with: mpich,openmpi,gloo, or none (default: all)",
    )
    parser.add_argument(
        "--algorithm",
        default=["ring"],
        **words,
        help=f"ringlab's algorithms (default: ring): {AUTO}, {OWN_RING} (as a learner writes it), "
        f"or some of {', '.join(ALGORITHMS)}",
    )
    parser.add_argument("--turns", type=int, metavar="N", help="repetitions (default: 15 to 5, by size)")
    parser.add_argument("--quick", action="store_true", help="half a minute: 2 ranks, three sizes, shared memory")
    parser.add_argument("--json", metavar="FILE", help="save the results")
    parser.add_argument("--compare", metavar="FILE", help="compare with saved results")
    parser.add_argument("--plot", metavar="FILE.html", help="plot the results")


def _words(text):
    return [word.strip() for word in text.split(",") if word.strip() not in ("", "none")]


def command(options):
    """Run `ringlab bench`: measure, print the results, and save them if requested."""
    begin = time.monotonic()
    for name, usual in (QUICK if options.quick else USUAL).items():
        if getattr(options, name) is None:
            setattr(options, name, usual)
    try:
        ranks = [int(word) for word in options.ranks]
    except ValueError:
        raise BadInput(
            f"--ranks {','.join(map(str, options.ranks))} is not a list of integers", "write --ranks 2,4,8"
        ) from None
    if options.turns is not None and options.turns < 1:
        raise BadInput(f"--turns {options.turns} is too few", "use 1 or more")
    before = former.read(options.compare) if options.compare is not None else None
    status = table_words.Status()
    table = compare(
        options.algorithm,
        ranks,
        options.sizes,
        options.wires,
        options.against,
        turns=options.turns,
        say=status.say,
        hosts=options.hosts,
    )
    status.clear()
    print(table)
    changes = former.changes(table, before) if before is not None else []
    for lines in (former.growth(table), former.growth_with_ranks(table), changes):
        if lines:
            print("\n".join(["", *lines]))
    print(f"\nmeasured in {time.monotonic() - begin:.0f} s; times are medians, ± half of the middle half of the turns")
    if options.json:
        table_words.save(table, options.json)
        print(f"rows saved in {options.json}")
    if options.plot:
        from ...views.figures.bench import save_plot

        save_plot(table, options.plot)
        print(f"drawing saved in {options.plot}")
    return 0 if all(row.right for row in table) else 1
