"""The names that the last release documents still work, and the files that any release wrote still open.

Each folder in releases/ is named after a commit and holds files written by it. Never edit them. documented.json lists
what the last release's README, manual and lessons show: names with their parameters ("name=" has a default),
importable modules and command-line flags.
"""

import argparse
import csv
import importlib
import inspect
import json
import shutil
from pathlib import Path

import pytest

import ringlab as rl
from ringlab.__main__ import COMMANDS, main
from ringlab.classroom.notebook_api import claims
from ringlab.classroom.records import ledger
from ringlab.programs.communicator.comm import Comm
from ringlab.timing.bench import former
from ringlab.trace.trace import Trace

RELEASES = Path(__file__).with_name("releases")
DOCUMENTED = json.loads(Path(__file__).with_name("documented.json").read_bytes())
since_d6fdc88 = pytest.mark.parametrize(
    "release", sorted(path.parent.name for path in RELEASES.glob("*/training")), indirect=True
)


@pytest.fixture(params=sorted(path.parent.name for path in RELEASES.glob("*/expected.json")))
def release(request, tmp_path, monkeypatch):
    """The name of a release; the test runs in a copy of its folder."""
    monkeypatch.chdir(shutil.copytree(RELEASES / request.param, tmp_path / "release"))
    return request.param


def read(path):
    return json.loads(Path(path).read_bytes())


def contents(path):
    """A stored object without its format version, which readers do not pass on."""
    return {key: value for key, value in read(path).items() if key != "version"}


def resolve(dotted):
    found = rl
    for name in dotted.split("."):
        if name in getattr(found, "__dataclass_fields__", ()):
            return None
        found = {"<comm>": Comm, "<trace>": Trace}.get(name) or getattr(found, name)
    return found


def check_parameters(function, recorded):
    """The longest and the shortest call of that release both bind, with positional parameters in the same order."""
    signature, (positional, _, rest) = inspect.signature(function), recorded.partition("*")
    positional, keywords = positional.split(), [word for word in f"*{rest}".split() if word[0] != "*"]
    for now, then in zip(signature.parameters, positional):
        assert then.rstrip("=") == now
    signature.bind(*positional, **{word.rstrip("="): 0 for word in keywords})
    signature.bind(
        *[word for word in positional if "=" not in word], **{word: 0 for word in keywords if "=" not in word}
    )


def test_names_and_parameters():
    broken = {}
    for name, recorded in DOCUMENTED["names"].items():
        try:
            found = resolve(name)
            if recorded is not None:
                check_parameters(found, recorded)
        except (AssertionError, AttributeError, TypeError) as error:
            broken[name] = str(error)
    assert broken == {}


def test_imports():
    assert set(DOCUMENTED["star"]) <= set(rl.__all__)
    for name in DOCUMENTED["modules"]:
        expected = getattr(rl, name)
        assert importlib.import_module(f"ringlab.{name}") is expected


@pytest.mark.parametrize("name", ["bench", "buckets", "bugs", "cost", "exercises", "overlap", "scaling", "sharding"])
def test_a_short_import_path_matches_the_public_name(name):
    assert importlib.import_module(f"ringlab.{name}") is getattr(rl, name)


def test_a_submodule_of_a_short_import_path_is_loaded_once():
    from ringlab.classroom.exercises.star import check

    assert importlib.import_module("ringlab.exercises.star").check is check
    with pytest.raises(ModuleNotFoundError):
        importlib.import_module("ringlab.exercises.no_such_exercise")


def test_command_line_flags():
    for command, flags in DOCUMENTED["flags"].items():
        name, *subcommands = command.split()
        parser = argparse.ArgumentParser()
        importlib.import_module(f"ringlab.{COMMANDS[name][0]}").add_arguments(parser)
        for word in subcommands:
            parser = parser._subparsers._group_actions[0].choices[word]
        for flag, choices in flags.items():
            allowed = parser._option_string_actions[flag].choices
            assert allowed is None or set(choices or ()) <= set(map(str, allowed)), (command, flag)


def test_traces(release):
    for name, counts in read("expected.json")["traces"].items():
        trace = rl.load(name)
        trace.save("again.json")
        assert [len(trace.events), trace.rounds] == counts
        assert (read(name) | {"version": 0}).items() <= (read("again.json") | {"version": 0}).items()


def test_benchmarks_and_claims(release):
    assert [row.seconds for row in former.read("bench.json").values()] == [row["seconds"] for row in read("bench.json")]
    assert claims.load(Path("lessons", claims.FILE)) == contents(Path("lessons", claims.FILE))


@pytest.mark.slow
def test_a_lesson_copy_is_reported(release):
    assert main(["report", "lessons", "-o", "again.json"]) == 0
    assert "chunks[(rank - k - 1) % p] += recv" in "".join(read("again.json")["lessons"]["03_the_ring_step_by_step"])


@since_d6fdc88
def test_progress_and_checkpoint(release):
    assert ledger.read(Path("lessons", ledger.FILE)) == contents(Path("lessons", ledger.FILE))
    assert rl.faults.load("training")["steps"] == read("expected.json")["checkpoint steps"]


def with_distinct_reports():
    """The releases that wrote a report. Of those whose report and grades are identical, one stands for all.

    CI grades version 1 of the format, and the first and the latest report of version 2. The others are weekly.
    """
    found = {}
    for report in sorted(RELEASES.glob("*/report.json")):
        found[report.read_bytes(), report.with_name("grades.csv").read_bytes()] = report.parent.name
    in_ci = ("d6fdc88", "2b18e07", "d1b22fa")
    return [pytest.param(name, marks=[] if name in in_ci else pytest.mark.night) for name in sorted(found.values())]


@pytest.mark.slow
@pytest.mark.parametrize("release", with_distinct_reports(), indirect=True)
def test_a_report_gets_the_same_grade(release):
    def grade():
        with open("grades.csv", encoding="utf-8-sig") as file:
            row = next(csv.DictReader(file))
        return row["exercise"], row["points"], row["verdict"], row["seed"]

    before = grade()
    assert main(["grade", "report.json", "--lesson", "03", "--jobs", "1", "--csv", "grades.csv"]) == 0
    assert grade() == before


def key_paths(data, prefix=()):
    if isinstance(data, dict):
        for key, value in data.items():
            yield from [(*prefix, key), *key_paths(value, (*prefix, key))]
    elif isinstance(data, list):
        for value in data:
            yield from key_paths(value, prefix)


@pytest.fixture(scope="module")
def new_files(tmp_path_factory):
    """A folder with what `fit` and `plan` write today."""
    folder = tmp_path_factory.mktemp("new")
    assert main(["fit", str(rl.A100), "--json", str(folder / "new-fit-nccl.json")]) == 0
    assert main(["plan", "--ranks", "64", "--json", str(folder / "new-plan.json")]) == 0
    return folder


@pytest.mark.slow
def test_files_for_other_programs_keep_their_keys(release, new_files):
    shutil.copytree(new_files, ".", dirs_exist_ok=True)
    rl.load("trace-virtual.json").to_perfetto("new-perfetto.json")
    for old in filter(Path.exists, map(Path, ("perfetto.json", "fit-nccl.json", "plan.json"))):
        assert set(key_paths(read(old))) <= set(key_paths(read(f"new-{old}"))), old
