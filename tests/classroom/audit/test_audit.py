"""Every listed misconception is refuted by its experiment."""

import ast

import numpy as np
import pytest

import ringlab as rl
from ringlab.classroom.audit import page
from ringlab.classroom.audit.entries import entries
from ringlab.classroom.lessons.copies import masters_folder


@pytest.mark.slow
@pytest.mark.filterwarnings("ignore::ringlab.ranks.remarks.LowPrecision")
@pytest.mark.parametrize("entry", entries(), ids=lambda entry: entry.at)
def test_the_experiment_contradicts_the_belief(entry):
    *setup, last = ast.parse(entry.code).body
    names = {"np": np, "rl": rl}
    exec(compile(ast.Module(setup, []), entry.at, "exec"), names)
    assert eval(compile(ast.Expression(last.value), entry.at, "eval"), names) == entry.right != entry.printed


def test_only_entries_that_execute_an_algorithm_are_labelled_run():
    for entry in entries():
        assert entry.evidence == ("run" if "rl.run(" in entry.code or ".train(" in entry.code else "formula")


def test_the_page_is_up_to_date():
    assert (masters_folder() / page.PAGE).read_text(encoding="utf-8") == page.page()


def test_a_key_shows_its_experiment():
    assert [rl.audit(entry.at).entry for entry in entries()] == list(entries())
    assert "would give [111, 111, 111, 111]" in repr(rl.audit("retry"))
