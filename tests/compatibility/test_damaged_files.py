"""However a file is damaged, its reader gives a usable result or a ringlab error, never a raw exception.

Each case starts from a valid file and applies seeded mutations to its JSON values, words or bytes. The night tier runs
the same property on many more seeds.
"""

import contextlib
import functools
import json
import math
import random
import re
import shutil
from pathlib import Path

import pytest

import ringlab as rl
from ringlab.__main__ import main
from ringlab.backends.mpi import hostfile
from ringlab.classroom.audit.formula import Formula
from ringlab.classroom.grading import spreadsheet
from ringlab.classroom.lessons import copies
from ringlab.classroom.notebook_api import claims, progress
from ringlab.classroom.parsing import cell_code, submission
from ringlab.classroom.records import ledger, shared_votes
from ringlab.faults.recovery import checkpoints
from ringlab.timing.bench import former
from ringlab.training.planning import hf_config
from ringlab.utils.stored_files import read_json
from ringlab.verdicts import BadInput, RinglabError

RELEASE = Path(__file__).with_name("releases") / "d6fdc88"
VALUES = [None, True, -1, 0, 1, 2, 1.0, 0.5, 10**6, 2**62, 10**99, 1e308, 5e-324, math.nan, math.inf]
VALUES += ["", "x", "1/0", "1e999999999", "<b>", "\0", "\ud800", "²", [], {}, [[]], [None], [0, 0], ["x"], {"x": []}]
WORDS = ["", "0", "-1", "nan", "inf", "1e999", "1e-320", "9" * 30, "9" * 400, "9" * 5000, "²", "\0", "\n", "#", "N/A"]
WORDS += ["(" * 300, "[" * 3000, "-" * 3000, "**", "=", ":", "9**9**9", "[1-999999999]"]
NCCL_LOG = """# nThread 1 nGpus 1 minBytes 8 maxBytes 1048576 step: 2(factor) warmup iters: 5 iters: 20
#  Rank  0 Group  0 Pid 11 on node1 device  0 [0x07] NVIDIA A100
#  Rank  1 Group  0 Pid 12 on node2 device  0 [0x07] NVIDIA A100
#       size         count      type   redop    root     time   algbw   busbw #wrong     time   algbw   busbw #wrong
        1024           256     float     sum      -1    10.00    0.10    0.10      0    10.00    0.10    0.10      0
       65536         16384     float     sum      -1    16.00    4.10    4.10      0    16.00    4.10    4.10      0
     1048576        262144     float     sum      -1    110.0    9.53    9.53      0    110.0    9.53    9.53      0
"""


def change_value(node, rng):
    """Replace or remove one value somewhere below a list or dict."""
    key = rng.choice(list(node) if isinstance(node, dict) else range(len(node)))
    if isinstance(node[key], (list, dict)) and node[key] and rng.random() < 0.85:
        change_value(node[key], rng)
    elif rng.random() < 0.15:
        del node[key]
    else:
        node[key] = rng.choice(VALUES)


def damage(content, rng):
    kind = rng.random()
    if kind < 0.7 and content[:1] in b"[{":
        with contextlib.suppress(ValueError, IndexError, RecursionError):  # no longer JSON after earlier damage
            change_value(data := json.loads(content), rng)
            return json.dumps(data).encode()
    if kind < 0.9:
        words = re.split(rb"([\w.]+)", content)
        words[rng.randrange(len(words))] = rng.choice(WORDS).encode() if rng.random() < 0.7 else rng.choice(words)
        return b"".join(words)
    start = rng.randrange(len(content) + 1)
    return content[:start] + rng.randbytes(rng.randrange(3)) + content[start + rng.choice([0, 1, 20, len(content)]) :]


def use_trace(path):
    trace = rl.load(path)
    trace.table(), repr(rl.timeline(trace)), trace.to_perfetto("perfetto.json"), rl.show(trace)._repr_html_()


def use_progress(path):
    found = progress.Progress(progress.lessons(), ledger.read(path))
    repr(found), found._repr_html_(), found.save("progress.csv")


def use_submission(path):
    with contextlib.suppress(submission.Unreadable, SyntaxError):  # how the grader learns of a bad file or cell
        for notebook in submission.read(path):
            for cell in notebook.cells:
                cell_code.plain(cell.source)


def use_checkpoint_header(path):
    """With a valid checksum, so that the damage reaches the decoder."""
    header, data = b"j" + path.read_bytes(), bytes(48)
    sizes = len(header), len(data), checkpoints._digest(header, data)
    Path("checkpoint").write_bytes(checkpoints.HEAD.pack(checkpoints.MAGIC, 1, *sizes) + header + data)
    assert isinstance(rl.faults.load("."), dict)


def use_benchmark(path):
    former.changes(list(former.read(RELEASE / "bench.json").values()), former.read(path))


def use_log(path, ranks=None):
    log = rl.read_nccl(path, ranks)
    repr(log), repr(log.fit())


def use_formula(path):
    Formula(path.read_bytes().decode(errors="replace"), {"P": "P", "rounds": "rounds"}).holds({"P": 4, "rounds": 6})


READERS = {
    "trace-virtual.json": use_trace,
    "trace-failed.json": use_trace,
    "trace-program.json": use_trace,
    "lessons/.ringlab-progress.json": use_progress,
    "lessons/.ringlab-claims.json": claims.load,
    "lessons/.ringlab-copies.json": lambda path: copies.update_notice(path.parent),
    "lessons/.ringlab-class.json": lambda path: shared_votes.membership(path.parent),
    "class/seat-7B.json": lambda path: main(["class", "class"]),
    "report.json": use_submission,
    "lessons/03_the_ring_step_by_step.ipynb": use_submission,
    "training/checkpoint": lambda path: rl.faults.load(path.parent),
    "checkpoint-header": use_checkpoint_header,
    "grades.csv": lambda path: spreadsheet.read(str(path), "table of grades", ["learner"]),
    "config.json": lambda path: hf_config.from_config(read_json(path, "model configuration"), path.name),
    "bench.json": use_benchmark,
    "nccl.log": use_log,
    "nccl.json": use_log,
    "osu.log": lambda path: use_log(path, ranks=4),
    "hostfile": lambda path: hostfile.hosts_of(path, 4),
    "formula": use_formula,
}


def program(comm):
    with comm.region("backward"):
        comm.sleep(1)
    comm.split(0).allreduce([1.0, 2.0], name="gradients")


@pytest.fixture
def valid_files(tmp_path, monkeypatch):
    monkeypatch.chdir(shutil.copytree(RELEASE, tmp_path / "files"))
    monkeypatch.setattr(progress, "asked_in", functools.cache(progress.asked_in))  # read each lesson once
    Path("osu.log").write_text(
        "# OSU MPI Allreduce Latency Test\n# Size Avg Latency(us)\n4 1.5\n4096 5.5\n65536 60.1\n"
    )
    shutil.copy(rl.A100, "nccl.json")
    Path("nccl.log").write_text(NCCL_LOG)
    model = {
        "hidden_size": 64,
        "intermediate_size": 256,
        "num_hidden_layers": 2,
        "num_attention_heads": 4,
        "vocab_size": 100,
    }
    Path("config.json").write_text(json.dumps({"model_type": "llama", **model}))
    Path("hostfile").write_text("# two nodes\nnode1 slots=2\nnode[2-3]:2\n")
    Path("formula").write_text("rounds == 2*(P - 1) and ceil(log2(P)) <= P**2 / 3")
    Path("checkpoint-header").write_text('{"d": [["w", {"a": ["<f8", [2, 3]]}], ["step", {"t": [1, {"i": "ff"}]}]]}')


@pytest.mark.parametrize(
    "seeds", [pytest.param(40, marks=pytest.mark.slow), pytest.param(2000, marks=pytest.mark.night)]
)
@pytest.mark.parametrize("name", READERS)
def test_a_damaged_file_is_read_or_refused(valid_files, name, seeds):
    path, read = Path(name), READERS[name]
    if name == "trace-program.json":
        rl.launch(program, ranks=2, wire="virtual").trace.save(path)
    read(path)
    valid, escaped = path.read_bytes(), {}
    for seed in range(seeds):
        rng = random.Random(seed)
        content = damage(valid, rng)
        path.write_bytes(damage(content, rng) if seed % 3 == 0 else content)
        try:
            read(path)
        except RinglabError as error:
            if len(str(error)) > 1000:
                escaped.setdefault("message", f"seed {seed}: a message of {len(str(error))} characters: {error!s:.80}")
        except Exception as error:
            entry = [one for one in pytest.ExceptionInfo.from_current().traceback if "ringlab" in str(one.path)][-1]
            where = f"{Path(entry.path).name}:{entry.lineno + 1}"
            escaped.setdefault(where, f"seed {seed}, {where}: {error!r:.120}")
    assert not escaped, "\n".join(escaped.values())


@pytest.mark.parametrize("field", ["ranks", "nchunks", "rounds", "missing", "clock_error"])
def test_a_small_trace_cannot_claim_to_be_huge(tmp_path, field):
    data = json.loads((RELEASE / "trace-virtual.json").read_bytes())
    (tmp_path / "trace.json").write_text(json.dumps(data | {field: 10**40, "values": None}))
    with pytest.raises(BadInput, match="not a valid trace"):
        rl.load(tmp_path / "trace.json")


@pytest.mark.parametrize("text", ['{"version": 99}', '[{"version": 99}]', '{"version": 99}\n{"version": 99}\n'])
@pytest.mark.parametrize(
    "command", ["run --wire virtual", "bench virtual --ranks 2 --turns 1", "faultstorm --count 1", "plan --ranks 8"]
)
def test_a_command_does_not_overwrite_a_newer_file(tmp_path, capsys, command, text):
    (tmp_path / "out.json").write_text(text)
    assert main([*command.split(), "--json", str(tmp_path / "out.json")]) == 1
    assert "written by a newer ringlab" in capsys.readouterr().err
    assert (tmp_path / "out.json").read_text() == text
