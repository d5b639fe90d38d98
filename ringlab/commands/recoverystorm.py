"""`ringlab recoverystorm`: ranks of real trainings are killed and stopped at random moments, every result is checked.

The moments know nothing of the training, so they meet steps, repairs, checkpoints and ranks that have only just come.
After each training: every image must have counted once in every epoch, all ranks must hold the same weights, and these
must be, bit for bit, those of the same steps undisturbed.
"""

import random
import sys
import tempfile
import threading
import time
from collections import Counter
from contextlib import suppress

import numpy as np
from tqdm.auto import tqdm

from ..faults.recovery.policy import POLICIES
from ..programs.team import WIRES
from ..ranks.launching.portable import send_signal
from ..training.course import Course
from ..training.elastic import survived
from ..training.handwritten import digits
from ..utils import validate
from .faultstorm.figures import spread

EPOCHS, IMAGES = 5, 500  # of one training; a fifth of them is held out
FAULTS = 10  # at most, in one training
HANGS = 120.0  # seconds after which a training that takes a few hangs
STOPS = 0.05  # share of ranks that are stopped and not killed: each costs a time limit


def add_arguments(parser):
    """The options of `ringlab recoverystorm`."""
    parser.add_argument("--count", type=int, default=200, metavar="N", help="number of faults (default: 200)")
    parser.add_argument(
        "--seed", type=int, default=1, metavar="S", help="seed for the victims and fault types (default: 1)"
    )


def command(options):
    """Play and report; exit code 1 when any training was not right."""
    count, draw = validate.whole("--count", options.count), random.Random(validate.whole("--seed", options.seed, 0))
    done: list = []
    with tqdm(total=count, unit="fault", disable=not sys.stderr.isatty()) as bar:
        while sum(len(one["struck"]) for one in done) < count and not any(one["wrong"] == "hang" for one in done):
            done.append(one_training(draw))
            bar.update(len(done[-1]["struck"]))
    print(f"seed {options.seed}:", "\n".join(sentences(done)))
    return int(any(one["wrong"] for one in done))


def one_training(draw):
    """One training under fire: what struck and when, how long repairs took, what was wrong ("" for nothing)."""
    images, labels = digits()
    ranks, policy = draw.randint(2, 5), draw.choice(POLICIES)
    settings = {"spares": draw.randint(1, 2)} if policy == "spare" else {}
    found: dict = {"struck": [], "repairs": (), "wrong": "hang", "policy": policy, "wire": ""}
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:
        settings |= {"checkpoint": folder, "every": draw.randint(1, 6), "grow": True, "progress": False, "timeout": 2.0}
        settings |= {"data": (images[:IMAGES], labels[:IMAGES]), "epochs": EPOCHS, "batch": draw.choice([8, 16])}
        settings["wire"] = draw.choice(WIRES)
        found["wire"] = settings["wire"]
        course = Course(ranks, on_failure=policy, **settings)
        over = threading.Event()

        def train():
            try:
                with course:
                    found["wrong"] = judged(survived(course, course.run()))
                    found["repairs"] = course.elastic.repairs
            except Exception as error:
                found["wrong"] = f"{type(error).__name__}: {error}"
            over.set()

        training = threading.Thread(target=train, daemon=True)
        training.start()
        end = time.monotonic() + HANGS
        while len(found["struck"]) < FAULTS and not over.wait(draw.expovariate(1 / 0.08)):
            found["struck"] += strike(course.elastic, draw)
        training.join(max(0.0, end - time.monotonic()))
    return found


def strike(elastic, draw):
    """Kill or stop one process, or two at once; [(how, what was going on)] of those that were alive."""
    struck = []
    for _ in range(1 + (draw.random() < 0.1)):
        places = list(elastic.team.launcher.workers.values())
        with suppress(OSError, IndexError):  # it has just ended, or nobody is there
            process, doing = draw.choice(places).process, elastic.doing
            how = "SIGSTOP" if draw.random() < STOPS else "SIGKILL"
            if process.alive:
                send_signal(process.pid, how)
                struck.append((how, doing))
    return struck


def judged(run):
    """What is wrong with a training that has ended, in words; "" for nothing."""
    if run.counted != (EPOCHS, EPOCHS):
        return f"images counted {run.counted} times in {EPOCHS} epochs"
    if run.replicas != 1:
        return f"{run.replicas} different sets of weights"
    if not np.array_equal(run.replay(), run.weights):
        return "the weights are not those of the same steps undisturbed"
    return ""


def sentences(done):
    """The figures of many trainings."""
    struck = [fault for one in done for fault in one["struck"]]
    repairs = [repair for one in done for repair in one["repairs"]]
    wrong = [one["wrong"] for one in done if one["wrong"]]
    lines = [
        f"{len(struck)} faults in {len(done)} training runs, {len(repairs)} repairs, {len(wrong)} wrong runs",
        "faults: " + _counted(how for how, _ in struck),
        "injected during: " + _counted(doing or "start" for _, doing in struck),
        "training runs: " + _counted(f"{one['policy']} over {one['wire']}" for one in done),
    ]
    if repairs:
        times = spread(repair.ready - repair.seen for repair in repairs)
        words = "median {median:.3f} s, 99 % within {p99:.3f} s, longest {max:.3f} s".format(**times)
        lines.append(f"from detection to a new ring: {words}")
    return [*lines, *wrong[:20]]


def _counted(things):
    return ", ".join(f"{name} {count}" for name, count in Counter(things).most_common())
