"""A teacher may drop or rename any notebook. The lab, its commands and the exports follow."""

import json
import re
import shlex
import shutil
from urllib.parse import unquote

import nbformat
import pytest

from ringlab import __main__
from ringlab.classroom.grading import files
from ringlab.classroom.lab import start
from ringlab.classroom.lessons import copies
from ringlab.classroom.notebook_api import progress, resetting
from ringlab.classroom.records import ledger
from ringlab.classroom.records.vote_codes import read_code
from ringlab.commands import refresh
from tests.lessons import master_rules

SHIPPED = copies.ROOT / "notebooks"
COURSES = {  # the new names of lessons 03 and 04, which are all that is left
    "dropped": ("03_the_ring_step_by_step", "04_how_many_bytes_exactly"),
    "one number": ("30_a_ring", "30_bytes"),
    "unnumbered": ("week-1", "week_2"),
    "awkward": ("Lab 1.5 [ring] #1", "index"),
}
every_course = pytest.mark.parametrize("names", COURSES.values(), ids=COURSES)


@pytest.fixture
def names():
    return COURSES["dropped"]


@pytest.fixture(autouse=True)
def course(tmp_path, monkeypatch, names):
    folder = tmp_path / "notebooks"
    folder.mkdir()
    for old, new in zip(COURSES["dropped"], names):
        shutil.copy(SHIPPED / f"{old}.ipynb", folder / f"{new}.ipynb")
    shutil.copy(SHIPPED / "claims.md", folder)
    monkeypatch.setattr(copies, "ROOT", tmp_path)
    monkeypatch.setattr(copies, "PACKED", tmp_path / "absent")
    monkeypatch.setenv("RINGLAB_LESSONS", str(tmp_path / "mine"))
    monkeypatch.chdir(tmp_path)
    return folder


def linked_notebooks(folder):
    text = "".join(path.read_text(encoding="utf-8") for path in folder.glob("[!.]*"))
    return {unquote(name) for name in re.findall(r"[(/]([^()/\s]+)\.ipynb[#)]", text)}


@every_course
@pytest.mark.parametrize("dropped", ["explorer", "tour"])
def test_the_lab_opens_the_first_lesson_instead_of_a_dropped_notebook(names, dropped, tmp_path, monkeypatch, capsys):
    served = []
    monkeypatch.setattr(start, "serve", lambda argv, folder: served.append(argv))
    __main__.main(["lab", f"--LabApp.default_url=/lab/tree/{dropped}.ipynb", "--port=0"])
    assert served == [["--port=0"]]
    assert f"no {dropped}.ipynb, so the lab opens {names[0]}.ipynb" in capsys.readouterr().out
    assert unquote(start.settings(tmp_path / "mine")["LabApp"]["default_url"]) == f"/lab/tree/{names[0]}.ipynb"
    assert linked_notebooks(tmp_path / "mine") <= set(names)


def test_untouched_copies_follow_a_dropped_lesson_and_work_stays(course, names, tmp_path):
    mine = tmp_path / "mine"
    copies.make(SHIPPED)
    (mine / copies.FIRST).write_text("my work")
    copies.make()
    assert {path.stem for path in mine.glob("*.ipynb")} == {*names, "00_start_here"}
    assert linked_notebooks(mine) <= set(names)
    assert copies.make() == []
    shutil.copy(SHIPPED / "03b_from_scratch.ipynb", course)
    copies.make()
    assert "03b_from_scratch" in linked_notebooks(mine)


def test_the_links_to_the_solutions_follow_their_page(course, names, tmp_path):
    page, lesson = tmp_path / "mine" / "solutions.md", tmp_path / "mine" / f"{names[0]}.ipynb"
    copies.make()
    withheld = lesson.read_text(encoding="utf-8")
    assert not page.exists() and "solutions.md" not in withheld
    shutil.copy(SHIPPED / page.name, course)
    copies.make()
    assert page.read_bytes() == (SHIPPED / page.name).read_bytes()
    assert "](solutions.md#my_ring)" in lesson.read_text(encoding="utf-8")
    assert re.sub(r"\[([^][]*)\]\(solutions\.md[^)]*\)", r"\1", lesson.read_text(encoding="utf-8")) == withheld


@pytest.mark.slow
def test_the_manuals_note_withholds_the_solutions_until_they_are_restored(course, names, tmp_path):
    manual = (SHIPPED.parent / "docs" / "teaching.md").read_text(encoding="utf-8")
    (note,) = re.findall(r"^```markdown\n(.*?)^```", manual, re.M | re.S)
    solutions = "# Solutions\n\n### my_ring\n\n```python\nthe_answer\n```\n"
    mine, site = tmp_path / "mine", tmp_path / "site"

    def publish(text):
        """Return the names of the files in which students can then find the answer."""
        (course / "solutions.md").write_text(text, encoding="utf-8")
        copies.make()
        assert __main__.main(["export", "-o", str(site)]) == 0
        published = [*mine.rglob("*.*"), *site.rglob("*.*")]
        return {path.name for path in published if b"the_answer" in path.read_bytes()}

    assert publish(solutions) >= {"solutions.md", "solutions.html"}
    assert publish(note) == set()
    assert "](solutions.md#my_ring)" in (mine / f"{names[0]}.ipynb").read_text(encoding="utf-8")
    assert [file.skipped for file in files.collect([str(mine / "solutions.md")], tmp_path)] == [files.COURSE_PAGE]
    assert publish(solutions) >= {"solutions.md", "solutions.html"}


@every_course
def test_the_advice_after_an_update_works_as_typed(course, names, tmp_path, monkeypatch):
    mine = tmp_path / "mine"
    copies.make()
    for path in (course / f"{names[0]}.ipynb", mine / f"{names[0]}.ipynb"):
        path.write_bytes(path.read_bytes().replace(b"# ", b"# Edited: ", 1))
    assert __main__.main(shlex.split(copies.update_notice(mine).partition(": ringlab ")[2])) == 0
    assert copies.update_notice(mine) == ""
    monkeypatch.setenv("JPY_SESSION_NAME", str(mine / f"{names[0]}-2.ipynb"))
    resetting.reset("my_ring")
    assert (mine / f"{names[0]}-2-mine.ipynb").exists()


@pytest.mark.parametrize("names", [("03b_from_scratch", "18b_pipeline_and_3d")])
@pytest.mark.parametrize("number", ["3", "03"])
def test_the_number_of_a_dropped_lesson_finds_no_other(names, number):
    with pytest.raises(ValueError, match="no lesson is called"):
        copies.find_lesson(number)


@every_course
def test_progress_lists_the_lessons_that_are_left(names):
    lessons = progress.lessons(retired=True)
    assert tuple(one.lesson for one in lessons) == names
    kept = ledger.read(None) | {"exercises": {"my_ring": True}}
    assert re.search("The ring, step by step.*done", repr(progress.Progress(lessons, kept, electives=False)))
    assert read_code("03-1A", lessons).question in lessons[0].questions


@pytest.mark.slow
@pytest.mark.parametrize("names", [COURSES["dropped"], COURSES["awkward"]])
def test_the_exports_have_every_lesson_and_no_dead_link(names, tmp_path):
    assert __main__.main("export --colab https://github.com/owner/course --book site".split()) == 0
    assert linked_notebooks(tmp_path / "colab") == set(names)
    pages = {path.name: path.read_text(encoding="utf-8") for path in tmp_path.glob("site/*.html")}
    assert len(pages) == 4  # with the index and the misconceptions
    for text in pages.values():
        assert {unquote(link) for link in re.findall(r'<a [^>]*href="([^":#]+)["#]', text)} == set(pages)


@pytest.mark.slow
def test_refresh_does_not_hold_a_teacher_to_the_rules_on_size_and_addresses(course, names):
    cells = [
        nbformat.v4.new_code_cell("1  # see https://example.org"),
        nbformat.v4.new_markdown_cell("x" * master_rules.LARGEST),
    ]
    path = course / "lab 1.5.ipynb"
    nbformat.write(nbformat.v4.new_notebook(cells=cells, metadata={"ringlab": {"lesson": "03"}}), path)
    assert refresh.main(["claims", "lab 1.5"]) == 0
    assert len(master_rules.problems(json.loads(path.read_bytes()), path.stat().st_size)) == 2
    assert json.loads(path.read_bytes())["metadata"]["ringlab"] == {"lesson": "lab 1.5"}
    assert "06_time" not in (course / "claims.md").read_text(encoding="utf-8")


def test_the_help_of_the_lab_is_about_ringlab(capsys):
    assert __main__.main(["lab", "--help"]) == 0
    assert capsys.readouterr().out.startswith("usage: ringlab lab")
