"""`ringlab export`: the course as a site, or one notebook as one HTML file."""

from pathlib import Path

from ...verdicts import BadInput, given
from ...verdicts.units import in_bytes
from ..lab import copies


def add_arguments(parser):
    parser.add_argument(
        "lesson", nargs="?", help="number or name of a lesson, such as 03, or a notebook of your own (default: all)"
    )
    parser.add_argument("-o", "--output", help="the folder of the site (default: site), or the file of a lesson")


def command(options):
    """Write the pages and say where they are. Gives the exit code."""
    from . import pages  # loads nbconvert, which takes a second

    if options.lesson is None:
        return _site(pages, Path(options.output or "site"))
    path, stranger = chosen(options.lesson)
    file = Path(options.output or f"{path.stem}.html")
    file = file / f"{path.stem}.html" if file.is_dir() else file
    if file.suffix.lower() not in (".html", ".htm"):
        raise BadInput(f"{file} is not an HTML file", f"name it so: -o {file.stem}.html")
    given.places_to_write(output=file)
    text = pages.alone(path, stranger)
    pages.write(file, text)
    print(f"{file}: {in_bytes(file.stat().st_size)}, all in one file")
    if stranger and 'class="input"' in text and 'class="outputs"' not in text:
        print("The notebook has no outputs. To have them on the page, run its cells, save it, and export it again.")
    return 0


def _site(pages, folder):
    if folder.exists() and not folder.is_dir():
        raise BadInput(f"{folder} is a file", "name a folder for the site, or a lesson: ringlab export 03 -o FILE.html")
    paths = pages.site(folder)
    size = sum(path.stat().st_size for path in paths)
    count = sum(path.suffix == ".html" for path in paths)
    print(f"{paths[0]}: {count} pages, {size / 1e6:.1f} MB; open it with a double click")
    return 0


def chosen(word):
    """(path of the notebook that is meant, whether it is somebody's own)."""
    path = Path(word)
    if path.suffix == ".ipynb" and path.is_file():
        try:
            return path, path.resolve().parent != copies.masters_folder().resolve()
        except FileNotFoundError:
            return path, True
    if path.suffix == ".ipynb" and not (copies.masters_folder() / path.name).is_file():
        raise BadInput(f"there is no notebook {word}", "of a lesson the number is enough: ringlab export 03")
    try:
        return copies.masters_folder() / f"{copies.find_lesson(word)}.ipynb", False
    except ValueError as error:
        raise BadInput(str(error)) from None
