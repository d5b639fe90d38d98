"""`rl.progress()`: what the lessons ask, what of it was predicted and solved, and what is open.

The lessons themselves are the register: their cells are read, never run, for `rl.predict("...")`, `rl.check(my_...)`
and `rl.exercises.NAME.check(...)`. What became of each stands in the learner's ledger.
"""

import ast
import csv
import io
import json
import re
from html import escape
from pathlib import Path
from typing import NamedTuple

from ...utils import validate
from ...utils.atomic_write import save_file
from ...utils.stored_files import save_rows
from ...verdicts import BadInput
from ...views.widgets.frontend import in_jupyter
from ..lessons import copies
from ..lessons.core_path import is_core
from ..lessons.tour import TOUR, exercise_id
from ..parsing.cell_code import nodes_in
from ..records import ledger
from ..records.guess_values import orders
from ..records.question_ids import guesses_by_id, question_id, released

HEAD = ("lesson", "predicted", "solved", "to do")
_CORE, _ELECTIVES, _DONE = "Core path", "Electives", "✓ done"
ENTRY = ("lesson", "kind", "what", "said", "right")  # right: whether a guess was, or an exercise is solved
RETIRED_EXERCISES = dict.fromkeys(("bounded", "hidden", "sparse", "repeat"), "16")  # name -> its lesson
KINDS = ("markdown", "code")  # of a notebook's cells


class Asked(NamedTuple):
    """What one lesson asks: its file's name, its title, its questions, and the names of its exercises.

    choices: per question the labels to choose from, () where any number will do, or the source does not say them.
    optional: the exercises that a lesson is finished without.  functions: per exercise, what the learner writes.
    computed: the ids of the questions whose text or choices are known only when their cell runs.
    """

    lesson: str
    title: str
    questions: tuple
    exercises: tuple
    choices: tuple = ()
    ids: tuple = ()
    optional: tuple = ()
    functions: tuple = ()
    computed: tuple = ()

    @property
    def keys(self):
        """Per question, the id under which its guess is found."""
        return self.ids or tuple(map(question_id, self.questions))

    @property
    def codes(self):
        """Per question, what a class calls it: its id if that looks like 03-2, otherwise its position."""
        return tuple(
            key if re.fullmatch(rf"(\d\d[a-z]?|{TOUR})-\d\d?", key) else f"{self.number}-{place}"
            for place, key in enumerate(self.keys, 1)
        )

    @property
    def number(self):
        """What the lesson is called for short: "03"."""
        return copies._short_name(self.lesson)


def register(folder):
    """The Asked of every lesson in `folder`, in their order. One without a number is left out if it asks nothing."""
    found = map(asked_in, copies._lessons(Path(folder)))
    return [asked for asked in found if asked.lesson[0].isdigit() or asked.questions or asked.exercises]


def asked_in(path):
    """The Asked of one notebook; cells that are no Python ask nothing."""
    cells = json.loads(Path(path).read_text(encoding="utf-8"))["cells"]
    cells = [cell for cell in cells if "demo" not in cell.get("metadata", {}).get("tags", ())]
    prose, code = (["".join(cell["source"]) for cell in cells if cell["cell_type"] == kind] for kind in KINDS)
    title = next((line[2:].strip() for text in prose for line in text.split("\n") if line[:2] == "# "), "")
    questions, choices, ids, exercises, short, assigned = [], [], [], [], {}, {}
    tags = [cell.get("metadata", {}).get("tags", ()) for cell in cells if cell["cell_type"] == "code"]
    nodes = [(node, "optional" in tagged) for text, tagged in zip(code, tags) for node in nodes_in(text)]
    defined = {node.name for node, _ in nodes if isinstance(node, (ast.FunctionDef, ast.ClassDef))}
    optional, functions, computed = [], [], []
    for node, is_optional in nodes:
        match node:
            case ast.Call(ast.Attribute(ast.Name("rl" | "ringlab"), "predict") | ast.Name("predict"), args, named):
                arguments = dict(zip(("question", "choices"), args)) | {word.arg: word.value for word in named}
                known = {name: _literal(value, assigned) for name, value in arguments.items()}
                if isinstance(known.get("id"), str) or isinstance(known.get("question"), str):
                    source = re.sub(r"""^f(['"])(.*)\1$""", r"\2", ast.unparse(arguments.get("question", node)))
                    questions.append(" ".join(str(known.get("question") or source).split()))
                    lists = {name: value for name, value in known.items() if isinstance(value, (list, tuple))}
                    labels = orders(lists["order"]) if "order" in lists else lists.get("choices", ())
                    choices.append(tuple(map(str, labels)))
                    ids.append(question_id(questions[-1], known))
                    computed += ids[-1:] * (None in known.values())
            case ast.Call(
                ast.Attribute(ast.Name("rl"), "check"),
                [ast.Name(name) | ast.Tuple([ast.Name(name), *_]) | ast.Call(_, [ast.Name(name), *_]), *_],
            ):
                exercises.append(name)
            case ast.Call(ast.Attribute(ast.Attribute(ast.Attribute(ast.Name("rl"), "exercises"), name), "check")):
                exercises.append(exercise_id(name, ", ".join(map(ast.unparse, node.args))))
            case ast.Assign([ast.Name(name)], ast.Attribute(ast.Attribute(ast.Name("rl"), "exercises"), exercise)):
                short[name] = exercise
            case ast.Assign([ast.Name(name)], value):
                assigned[name] = value
            case ast.Call(ast.Attribute(ast.Name(name), "check")) if name in short:
                exercises.append(short[name])
        if len(functions) < len(exercises):
            names = (part.id for part in ast.walk(node) if isinstance(part, ast.Name) and part.id in defined)
            functions.append(", ".join(names) or exercises[-1])
            optional += exercises[-1:] * is_optional
    columns: tuple[list, ...] = questions, exercises, choices, ids, optional, functions, computed
    return Asked(Path(path).stem, title, *map(tuple, columns))


def _literal(node: ast.expr, assigned: dict[str, ast.expr]) -> object:
    """The value of a literal, or of a name that was last assigned one. Anything else gives None."""
    try:
        return ast.literal_eval(assigned.get(node.id, node) if isinstance(node, ast.Name) else node)
    except (TypeError, ValueError):
        return None


def progress(*, electives=True):
    """Return a `Progress`: for each lesson, the predictions made, the exercises solved and what is still open.

    The core path and the electives are listed apart. A lesson is done once its required exercises are solved, or, if
    it has none, its predictions are made.

    It is stored in `.ringlab-progress.json` beside your notebooks. Without a clone of the project, the questions and
    exercises are read from your own notebooks.

    Parameters
    ----------
    electives
        False lists only the core path, and sums up the electives in one line.
    """
    path = ledger.file()
    note = copies.update_notice(path.parent) if path else ""
    return Progress(lessons(), ledger.read(path), note, electives=validate.truth("electives", electives))


def lessons(retired=False):
    """The register of the masters, or of the notebooks that lie here.

    retired: include all else that a class may answer, which is the tour and the questions that only older copies ask.
    """
    try:
        folder = copies.masters_folder()
    except FileNotFoundError:
        folder = Path.cwd()
    found = register(folder)
    if not retired:
        return found
    found += map(asked_in, folder.glob(f"{TOUR}.ipynb"))
    return _with_retired(found)


def _with_retired(current):
    by_name = {asked.lesson: asked for asked in current}
    names = {asked.number: asked.lesson for asked in current}  # a teacher's lessons may share a number
    known = {key for asked in current for key in asked.keys}
    for old in released().values():
        asked = by_name.get(names.get(old.id.partition("-")[0]))
        if asked and old.id not in known:
            known.add(old.id)
            by_name[asked.lesson] = asked._replace(
                questions=(*asked.questions, old.text), choices=(*asked.choices, old.choices), ids=(*asked.keys, old.id)
            )
    return list(by_name.values())


class Progress:
    """rows: per lesson (Asked, questions that were predicted, those that were right, exercises that are solved)."""

    def __init__(self, lessons, kept, note="", *, electives=True):
        self._electives = electives
        self._guesses, self._exercises, self._note = guesses_by_id(kept["predictions"]), kept["exercises"], note
        current = {key for asked in lessons for key in asked.keys}
        self._others = {key: guess for key, guess in self._guesses.items() if key not in current}
        self.rows = []
        for asked in lessons:
            said = {text: self._guesses[key] for text, key in zip(asked.questions, asked.keys) if key in self._guesses}
            right = tuple(text for text, guess in said.items() if guess.right is True)
            solved = tuple(name for name in asked.exercises if self._exercises.get(name) is True)
            self.rows.append((asked, tuple(said), right, solved))

    def entries(self):
        """Per question and exercise a tuple as named by ENTRY; None is what was not done.

        An answered question is worded as the learner saw it. Work that today's lessons do not ask for comes last.
        """
        for asked, *_ in self.rows:
            for text, key in zip(asked.questions, asked.keys):
                guess = self._guesses.get(key)
                yield (
                    asked.number,
                    "prediction",
                    *((guess.text, guess.said, guess.right) if guess else (text, None, None)),
                )
            for name in asked.exercises:
                yield asked.number, "exercise", name, None, self._exercises.get(name)
        for key, guess in self._others.items():
            yield "" if key == guess.text else key.partition("-")[0], "prediction", guess.text, guess.said, guess.right
        current = {name for asked, *_ in self.rows for name in asked.exercises}
        for name, solved in self._exercises.items():
            if name not in current:
                yield RETIRED_EXERCISES.get(name, ""), "exercise", name, None, solved

    def save(self, path):
        """Write all entries into a file: a table (.csv) or JSON (.json). BadInput when that cannot be."""
        kind = Path(validate.place(path)).suffix.lower()
        if kind not in (".csv", ".json"):
            raise BadInput(f"path={validate.shown(path)} is not a .csv or .json file", 'use a name such as "mine.csv"')
        if kind == ".csv":
            text = io.StringIO()
            csv.writer(text).writerows([ENTRY, *self.entries()])
            save_file(path, text.getvalue())
        else:
            save_rows(path, (dict(zip(ENTRY, entry)) for entry in self.entries()), "progress export", version=1)

    def lines(self):
        """Per lesson: its title, what was predicted, what was solved, and what is open."""
        for asked, predicted, right, solved in self.rows:
            known = any(self._guesses[key].right is not None for key in asked.keys if key in self._guesses)
            guesses = f"{len(predicted)} of {len(asked.questions)}" + (f", {len(right)} right" if known else "")
            if earlier := sum(key.startswith(f"{asked.number}-") for key in self._others):
                guesses += f" (+{earlier} in an older version)"
            required = [name for name in asked.exercises if name not in asked.optional]
            work = f"{sum(name in solved for name in required)} of {len(required)}" if required else "-"
            if extra := sum(name in solved for name in asked.optional):
                work += f", +{extra} optional"
            functions = dict(zip(asked.exercises, asked.functions))
            left = [functions.get(name, name) for name in required if name not in solved]
            if not required and (count := len(asked.questions) - len(predicted) - earlier) > 0:
                left = [f"{count} prediction{'s' * (count > 1)}"]
            state = ", ".join(left) or (_DONE if required or asked.questions else "")
            yield asked.title or asked.lesson, guesses if asked.questions else "-", work, state

    def _sections(self):
        """(heading, the lines to list) of the core path and of the electives."""
        has_core = any(is_core(row[0].lesson) for row in self.rows)  # a teacher may have dropped or renamed all of it
        for name in (_CORE, _ELECTIVES) if has_core else ("Lessons",):
            lines = [line for row, line in zip(self.rows, self.lines()) if is_core(row[0].lesson) == (name == _CORE)]
            if lines:
                heading = f"{name}: {sum(line[-1] == _DONE for line in lines)} of {len(lines)} lessons done"
                if name != _ELECTIVES or self._electives:
                    yield heading, lines
                else:
                    yield f"{heading}; rl.progress() lists them", []

    def __repr__(self):
        sections = list(self._sections())
        widths = [max(len(row[i]) for _, lines in sections for row in [HEAD, *lines]) for i in range(3) if sections]
        text = []
        for heading, lines in sections:
            rows = [HEAD, *lines] if lines else []
            text += [heading, *("  ".join([*map(str.ljust, row, widths), row[3]]).rstrip() for row in rows), ""]
        return "\n".join([*text, self._note]).rstrip()

    def _repr_pretty_(self, printer, cycle):
        """The plain text that a notebook saves. At the end of a lesson it is the same for everybody, for nbval."""
        fixed = in_jupyter() and not self._electives
        printer.text("Your progress on the core path. print(rl.progress()) shows it as text." if fixed else repr(self))

    def _repr_html_(self):
        left = 'style="text-align:left;white-space:nowrap"'

        def row(kind, texts):
            first, *rest, last = map(escape, texts)
            cells = "".join(f"<{kind} {left}>{text}</{kind}>" for text in rest)
            cells += f'<{kind} style="text-align:left">{last}</{kind}>'
            return f'<tr><th scope="{"col" if kind == "th" else "row"}" {left}>{first}</th>{cells}</tr>'

        def section(heading, lines):
            if not lines:
                return f"<p>{heading}.</p>"
            rows = "".join(row("td", texts) for texts in lines)
            table = f'<table style="margin-left:0"><thead>{row("th", HEAD)}</thead><tbody>{rows}</tbody></table>'
            return f"<p><b>{heading}</b></p>{table}"

        return "".join(section(*one) for one in self._sections()) + f"<p>{escape(self._note)}</p>"
