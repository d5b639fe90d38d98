"""`ringlab export`: the course as a site, one notebook as one HTML file, or notebooks for Colab."""

import filecmp
from pathlib import Path

from ..classroom.lessons import copies
from ..classroom.site import writing
from ..utils.format_units import in_bytes
from ..utils.wording import plural
from ..verdicts import BadInput


def add_arguments(parser):
    parser.add_argument(
        "lesson", nargs="?", help="number or name of a lesson, such as 03, or a notebook of your own (default: all)"
    )
    parser.add_argument("-o", "--output", help="the folder (default: site, or colab), or a lesson's .html file")
    add = parser.add_argument_group("notebooks for Google Colab, instead of web pages").add_argument
    add("--colab", metavar="ADDRESS", help="your public repository or wheel, from which the notebooks install ringlab")
    add("--branch", metavar="NAME", help="the repository's branch or tag (default: the address's, or the default one)")
    add("--published", metavar="URL", help="the GitHub folder that will hold the notebooks (default: in ADDRESS)")
    add("--book", metavar="PATH", help="also write the web book (or the lesson's page), with links to these notebooks")


def command(options):
    """Write the pages and say where they are. Gives the exit code."""
    if options.colab is not None:
        return _colab(options)
    if (options.branch, options.published, options.book) != (None, None, None):
        advice = "add --colab ADDRESS, or leave them out"
        raise BadInput("--branch, --published and --book are for the Colab edition", advice)
    return _pages(options.lesson, options.output)


def _pages(lesson, output, published=None, repository=""):
    from ..classroom.site import pages  # loads nbconvert, which takes a second

    if lesson is None:
        return _site(pages, Path(output or "site"), published, repository)
    path, stranger = chosen(lesson)
    file = Path(output or f"{path.stem}.html")
    if file.is_dir() or not file.suffix[1:2].isalpha() or (output or "").endswith(("/", "\\")):
        file = file / f"{path.stem}.html"
    if file.suffix.lower() not in (".html", ".htm"):
        raise BadInput(f"{file} is not an HTML file", f"name it so: -o {file.stem}.html")
    text = pages.alone(path, stranger, published)
    writing.write(file.parent, {file.name: text})
    print(f"{file}: {in_bytes(file.stat().st_size)}, all in one file")
    if stranger and 'class="input"' in text and 'class="outputs"' not in text:
        print("The notebook has no outputs. To have them on the page, run its cells, save it, and export it again.")
    return 0


def _site(pages, folder, published, repository):
    if folder.exists() and not folder.is_dir():
        raise BadInput(f"{folder} is a file", "name a folder for the site, or a lesson: ringlab export 03 -o FILE.html")
    paths = pages.site(folder, published, repository)
    size = sum(path.stat().st_size for path in paths)
    count = sum(path.suffix == ".html" for path in paths)
    print(f"{folder / 'index.html'}: {count} pages, {size / 1e6:.1f} MB; open it with a double click")
    return 0


def _colab(options):
    from ..classroom.site import addresses, colab

    source, folder = addresses.source(options.colab, options.branch or ""), Path(options.output or "colab")
    if folder.suffix.lower() in (".ipynb", ".html", ".htm"):
        raise BadInput(f"with --colab, -o names a folder, not {folder}", "for example: -o colab")
    published = source.project and source.project.child(colab.place_in_project(folder))
    if options.published is not None:
        published = addresses.github_folder(options.published)
    if options.book is not None and not published:
        raise BadInput("--book links to notebooks on GitHub", "name the folder that will hold them with --published")
    lessons = copies._notebooks(copies.masters_folder()) if options.lesson is None else [chosen(options.lesson)[0]]
    count = sum(path.suffix == ".ipynb" for path in colab.export(lessons, folder, source, published))
    print(f"{folder}: {plural(count, 'notebook')} for Colab. The set-up cell installs {source.requirement}")
    if source.is_local:
        print("Warning: that address is local. Google's hosted runtimes cannot reach your machine.")
    if published:
        print(f"Commit this folder as {published}. Students then start at:\n{published.link(lessons[0].name)}")
    else:
        print("Links between lessons are plain text. To keep them, name a GitHub folder with --published.")
    return 0 if options.book is None else _pages(options.lesson, options.book, published, source.home)


def chosen(word):
    """(path of the notebook that is meant, whether it is somebody's own rather than a lesson or its exact copy)."""
    path = Path(word)
    if path.suffix == ".ipynb" and path.is_file():
        try:
            return path, not any(filecmp.cmp(path, one, False) for one in copies.masters_folder().glob("*.ipynb"))
        except FileNotFoundError:
            return path, True
    if path.suffix == ".ipynb" and not (copies.masters_folder() / path.name).is_file():
        raise BadInput(f"there is no notebook {word}", "of a lesson the number is enough: ringlab export 03")
    try:
        return copies.masters_folder() / f"{copies.find_lesson(word)}.ipynb", False
    except ValueError as error:
        raise BadInput(str(error)) from None
