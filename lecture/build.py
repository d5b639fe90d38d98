"""Build the lecture as reveal.js slides, PDF and PowerPoint, and update the committed PDF and PowerPoint file.

It needs Quarto and ringlab's media extra. If Quarto does not start as `quarto`, put its command in $QUARTO.
"""

# source.py fills in the numbers (examples.py) and the pictures (figures.py). Quarto reads each slide into boxes
# (style/content.lua) and writes the three forms (style/slides.lua). Typst fits the boxes on the PDF's pages
# (style/page.typ), and layout.py and powerpoint.py put them in the same places in the other two forms.

import argparse
import dataclasses
import hashlib
import importlib.util
import json
import os
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import zipfile
from pathlib import Path

HERE = Path(__file__).resolve().parent
NAME = "ring-allreduce"
COMMITTED = [HERE / f"{NAME}.pdf", HERE / f"{NAME}.pptx"]
SOURCES = [
    "_quarto.yml",
    "charts.py",
    "layout.py",
    "powerpoint.py",
    "style/*.lua",
    "style/page.typ",
    "style/reference.pptx",
]
TOOL_MISSING = 77  # as in tests/run.py


def prepare(deck: Path, folder: Path) -> str:
    """Make `folder` a Quarto project with the computed figures and numbers, and return a fingerprint of its content.

    The fingerprint covers the text, the notes, the numbers and what the figures show. Rendered bytes would differ
    between machines.
    """
    import examples
    import figures
    import source

    source.check_settings((HERE / "_quarto.yml").read_text(encoding="utf-8"))
    shutil.copytree(HERE / "style", folder / "style")
    shutil.copy(HERE / "_quarto.yml", folder)
    variables = examples.variables()
    pictures = figures.Pictures(deck.parent, folder)
    text = source.expand(deck.read_text(encoding="utf-8-sig"), variables, pictures.add)
    (folder / f"{NAME}.qmd").write_text(text, encoding="utf-8")
    listed = {name: dataclasses.asdict(picture) for name, picture in pictures.written.items()}
    parts = [text.encode(), *(picture.pop("content").encode() for picture in listed.values())]
    (folder / "pictures.json").write_text(json.dumps(listed), encoding="utf-8")
    parts += [path.read_bytes() for pattern in SOURCES for path in sorted(HERE.glob(pattern))]
    return "content-" + hashlib.sha256(b"\0".join(parts).replace(b"\r\n", b"\n")).hexdigest()[:16]


def is_current(path: Path, fingerprint: str) -> bool:
    """Whether a PDF or PowerPoint file has this fingerprint among its keywords."""
    if not path.is_file():
        return False
    if zipfile.is_zipfile(path):
        with zipfile.ZipFile(path) as package:
            return fingerprint.encode() in package.read("docProps/core.xml")
    return fingerprint.encode() in path.read_bytes()


def render(quarto: list[str], folder: Path, fingerprint: str) -> dict[str, float]:
    """Write the three forms in `folder`, and return the minutes of the "short" and the "long" class."""
    import matplotlib
    from layout import Layout, arrange_html
    from powerpoint import arrange_pptx
    from source import DeckError

    def run(*arguments: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            [*quarto, *arguments], cwd=folder, capture_output=True, encoding="utf-8", errors="replace"
        )

    fonts = str(Path(matplotlib.get_data_path(), "fonts", "ttf"))  # so that the PDF looks the same everywhere
    (folder / "build.yml").write_text(json.dumps({"keywords": [fingerprint], "font-paths": [fonts]}), encoding="utf-8")
    done = run("render", f"{NAME}.qmd", "--metadata-file", "build.yml")
    query = run("typst", "query", f"{NAME}.typ", "metadata", "--field", "value", "--font-path", fonts)
    printed = (query.stdout + query.stderr).splitlines()  # Quarto passes Typst's output on as its own messages
    measured = [slide for line in printed if line.startswith("[{") for slide in json.loads(line)]
    layouts = {path.stem: Layout(path, measured) for path in sorted(folder.glob("slides-*.json"))}
    if error := re.search(rf"error: (.*)\n.*{NAME}\.typ:(\d+)", done.stderr):
        above = (folder / f"{NAME}.typ").read_text(encoding="utf-8").split("\n")[: int(error[2])]
        slides = re.findall(r"^#slide\((\d+)", "\n".join(above), re.MULTILINE)[-1:]
        layouts["slides-pdf"].refuse([(int(slide), f"Typst cannot set it: {error[1]}.") for slide in slides])
    if done.returncode or not measured or "WARN" in done.stderr:
        said = done.stderr + ("" if done.returncode else query.stderr)
        raise DeckError(f"{said}\nQuarto could not build {NAME}.qmd cleanly. Its messages are above.")
    layouts["slides-pdf"].check_characters()
    arrange_html(folder / f"{NAME}.html", layouts["slides-html"])
    arrange_pptx(folder / f"{NAME}.pptx", layouts["slides-pptx"])
    return layouts["slides-pdf"].minutes


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("-o", "--output", type=Path, default=HERE.parent / "build" / "lecture", help="the folder")
    parser.add_argument("--check", action="store_true", help="fail if the committed files are stale, and keep them")
    options = parser.parse_args()
    program, *arguments = shlex.split(os.environ.get("QUARTO") or "quarto", posix=os.name == "posix")
    if not (found := shutil.which(program)):
        print(f"{program} was not found. Install Quarto (quarto.org or conda-forge), or name its command in $QUARTO.")
        return TOOL_MISSING
    if not all(map(importlib.util.find_spec, ("ringlab", "matplotlib", "resvg_py", "yaml"))):
        print("The figures need the media extra: run `python3 lab.py install media`, and use the Python in .venv.")
        return TOOL_MISSING
    from source import DeckError

    with tempfile.TemporaryDirectory() as temporary:
        folder = Path(temporary)
        try:
            print("Computing the figures and numbers", flush=True)
            fingerprint = prepare(HERE / f"{NAME}.qmd", folder)
            print("Rendering with Quarto", flush=True)
            minutes = render([found, *arguments], folder, fingerprint)
        except DeckError as error:
            print(f"{error}\nNo file was changed.", file=sys.stderr)
            return 1
        print(f"The slides take {minutes['short']:g} minutes, or {minutes['long']:g} with the optional ones.")
        stale = [path for path in COMMITTED if not is_current(path, fingerprint)]
        options.output.mkdir(parents=True, exist_ok=True)
        for suffix in ("html", "pdf", "pptx"):
            print(shutil.copy(folder / f"{NAME}.{suffix}", options.output))
        for path in stale:
            if options.check:
                print(f"lecture/{path.name} is stale. Run `python lecture/build.py`, and commit it.")
            else:
                print(shutil.copy(folder / path.name, path), "(updated: commit it)")
    return int(options.check and bool(stale))


if __name__ == "__main__":
    sys.exit(main())
