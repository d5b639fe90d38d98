"""Run a master notebook from top to bottom, and save its outputs.

The saved form does not change unless an output does: it has no times, no widget state, and the same kernel name.
"""

import os
import re
from pathlib import Path

from ringlab.classroom.lessons.tour import TOUR
from ringlab.classroom.parsing.encoded_answers import readable
from ringlab.utils.atomic_write import atomic_write
from ringlab.views.widgets.frontend import HIDE_DEAD_VIEW, NO_VIEW, WIDGET_MIME

SECONDS = 60  # for one cell; our subject deadlocks
KERNEL = {"display_name": "Python 3 (ipykernel)", "language": "python", "name": "python3"}
LANGUAGE = {
    "name": "python",
    "file_extension": ".py",
    "mimetype": "text/x-python",
    "pygments_lexer": "ipython3",
}
# By tag, the first line of a folded cell, which JupyterLab still shows.
FOLDED = {"question": "# Run this cell to make a prediction", "answer": "# Run this cell to see the answer"}
_EXPECTED_ERROR = "If this cell is meant to fail, as the test of a stub does, tag it raises-exception."
STILL = re.compile(r' class="ringlab-still ringlab-still-[0-9a-f]+"')  # ties a static copy to a widget of that kernel


def _nbval_problems(notebook: dict) -> list[str]:
    """Say what keeps a notebook from being a master. Above all, nbval compares nothing in a cell that was not run."""
    found = []
    if "widgets" in notebook.get("metadata", {}):
        found.append("it holds saved widget state")
    kernel = notebook.get("metadata", {}).get("kernelspec", {}).get("name")
    if kernel != KERNEL["name"]:
        found.append(f"its kernel is {kernel!r}, not {KERNEL['name']!r}")
    counts = []
    for number, cell in enumerate(notebook["cells"]):
        source, where = "".join(cell["source"]), f"cell {number}"
        if cell["cell_type"] != "code":
            continue
        tags = cell["metadata"].get("tags", [])
        if source.strip():
            counts.append(cell["execution_count"])
        if source.strip() and cell["execution_count"] is None:
            found.append(f"{where} has no execution count: it was not run, and nbval would compare nothing")
        if any(key in cell["metadata"] for key in ("execution", "ExecuteTime")):
            found.append(f"{where} holds the times of a run")
        for output in cell["outputs"]:
            if output["output_type"] == "error" and "raises-exception" not in tags:
                found.append(f"{where} ends in {output['ename']} and is not tagged raises-exception")
    if None not in counts and counts != list(range(1, len(counts) + 1)):
        found.append(f"its cells were not run once each from top to bottom: the counts are {counts}")
    return found


def cleaned(notebook):
    """The notebook (nbformat's own kind), changed in place, without all that changes from run to run."""
    notebook.metadata = {"kernelspec": dict(KERNEL), "language_info": dict(LANGUAGE)}
    for cell in notebook.cells:
        cell.metadata.pop("execution", None)
        cell.metadata.pop("ExecuteTime", None)
        if cell.cell_type != "code":
            continue
        cell.outputs = joined(cell.outputs)
        for output in cell.outputs:
            data = output.get("data", {})
            data.pop(WIDGET_MIME, None)  # the id of a widget that nobody can find again; its text stays
            if "text/html" in data:
                data["text/html"] = STILL.sub("", data["text/html"]).replace(HIDE_DEAD_VIEW, "")
            if output.output_type == "error" and "\x1b" in "".join(output.traceback):
                # Python's own: its frames name files of this machine, in colour; ours are plain and stay
                output.traceback = [f"{output.ename}: {output.evalue}"]
        cell.outputs = [output for output in cell.outputs if output.get("data") != {"text/html": NO_VIEW}]
    return notebook


def stamped(notebook, name):
    """The notebook, changed in place, with its lesson id, and with the code of questions and answers folded."""
    if name[0].isdigit() or name == TOUR:
        notebook.metadata["ringlab"] = {"lesson": name.partition("_")[0]}
    for cell in notebook.cells:
        if cell.cell_type == "code":
            cell.source = readable(cell.source)  # a teacher's master may have begun as a copy
        for tag in FOLDED.keys() & cell.metadata.get("tags", ()):
            if not cell.source.startswith("#"):
                cell.source = f"{FOLDED[tag]}\n{cell.source}"
            cell.metadata["jupyter"] = {"source_hidden": True}
    return notebook


def joined(outputs):
    """The outputs with neighbouring pieces of a stream made one: where a stream breaks depends on timing."""
    whole = []
    for output in outputs:
        last = whole[-1] if whole else None
        if last and output.output_type == "stream" == last.output_type and output.name == last.name:
            last.text += output.text
        else:
            whole.append(output)
    return whole


def refresh(path):
    """Run one master and save it if anything but the noise changed. Gives whether it was saved.

    Raises nbclient's CellExecutionError when a cell fails that is not tagged raises-exception; the file then
    stays as it was.
    """
    import nbformat
    from nbclient import NotebookClient

    path = Path(path)
    before = path.read_text(encoding="utf-8")
    notebook = nbformat.reads(before, as_version=4)
    client = NotebookClient(
        notebook,
        timeout=SECONDS,
        kernel_name=KERNEL["name"],
        record_timing=False,
        store_widget_state=True,  # nbclient needs it for a cell that draws inside a widget; `cleaned` drops it
        extra_arguments=["--IPKernelApp.log_level=ERROR"],  # else each says that it talks without encryption, in here
        resources={"metadata": {"path": str(path.parent)}},
    )
    client.execute(env={**os.environ, "RINGLAB_PROGRESS": "off"})  # no bars among the outputs
    was_lesson = "ringlab" in notebook.metadata
    stamped(cleaned(notebook), path.stem)
    if was_lesson:  # it stays one under a name without a number
        notebook.metadata.setdefault("ringlab", {"lesson": path.stem})
    after = nbformat.writes(notebook) + "\n"
    if after == before:
        return False
    atomic_write(path, after)
    return True
