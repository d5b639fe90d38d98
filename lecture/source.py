"""Prepare the deck's Markdown for Quarto: its front matter, its computed numbers and its pictures."""

import datetime
import re
from collections.abc import Callable
from typing import Any

import yaml

COVER = ("course", "author", "authors", "institute", "email", "date")  # the lines under the subtitle
FIELDS = ("title", "subtitle", *COVER, "footer", "lang", "homework-link", "homework-due")
SHORTCODE = r"\{\{<\s*(?P<command>\S+)\s*(?P<name>.*?)\s*>\}\}"
PARTS = re.compile(
    r"(?P<comment><!--(?s:.*?)-->)"
    r"|^[ \t]*(?P<fence>```+|~~~+)(?P<language>[^`\n]*)\n(?s:.*?)^[ \t]*(?P=fence)"
    r"|`[^`\n]+`"
    r"|^##? +(?=(?P<title>.*))"
    r"|(?P<caption>!\[(?:[^][]|\[[^]]*\])*\]\()(?P<path>(?:[^()\"\n]|\([^()]*\))*?)(?= *[)\"])"
    r"|(?<=\n\n)(?P<settings>---\n[\w-]+:)"
    rf"|{SHORTCODE}",
    re.MULTILINE,
)


class DeckError(Exception):
    """Something that the lecturer has to change. The message says what, and on which slide."""


def flat(value: Any) -> str:
    """Return a field as one line. Authors, for example, can be a list of names with affiliations."""
    if isinstance(value, dict):
        value = list(value.values())
    return ", ".join(map(flat, value)) if isinstance(value, list) else " ".join(value.split())


def split(text: str) -> tuple[dict[str, Any], str]:
    """Return the front matter, with every value as it was written, and the slides."""
    found = re.match(r"\s*---\n(.*?)^--- *\n", text, re.DOTALL | re.MULTILINE)
    try:
        fields = yaml.load(found[1], yaml.BaseLoader) if found else None
    except yaml.YAMLError as error:
        raise DeckError(f"Title slide: put quotes around a value with a colon or a bracket in it.\n{error}") from None
    if not found or not isinstance(fields, dict) or not fields.get("title"):
        raise DeckError("Title slide: the file must start with a title: between two lines of ---.")
    if fields.get("date") in ("today", "now", "last-modified"):
        fields["date"] = datetime.date.today().isoformat()
    body = text[found.end() :]
    used = {code["name"].partition(".")[0] for code in re.finditer(SHORTCODE, body) if code["command"] == "meta"}
    if unknown := [name for name in fields if name not in {*FIELDS, *used}]:
        raise DeckError(
            f"Title slide: {', '.join(unknown)} in the front matter would not reach all three forms. "
            f"The fields are {', '.join(FIELDS)}. The deck's appearance is set in lecture/style/."
        )
    return fields, body


def check_settings(text: str) -> None:
    """Refuse content in _quarto.yml, which each form would treat in its own way."""
    if found := re.findall(rf"^ *({'|'.join(FIELDS)}|logo|incremental|toc):", text, re.MULTILINE):
        raise DeckError(f"Title slide: {found[0]} in _quarto.yml would not reach all three forms. Edit the .qmd file.")


def front_matter(fields: dict[str, Any]) -> str:
    """Return front matter with the whole cover in the subtitle, the one field that all forms show alike."""
    details = [flat(fields[name]) for name in COVER if fields.get(name)]
    lines = [flat(fields["subtitle"]), *[""] * bool(details)] if fields.get("subtitle") else []
    values = {
        "title": flat(fields["title"]),
        "subtitle": "<br>".join(lines + details),
        "slide-footer": flat(fields.get("footer", "")),
    }
    kept = {name: f"[{value}]{{}}" for name, value in values.items() if value}  # a span, or "1. May" would be a list
    kept |= {"pagetitle": values["title"], "lang": fields.get("lang", "en")}
    return f"---\n{yaml.safe_dump(kept, allow_unicode=True, width=10**6)}---\n"


def expand(text: str, variables: dict[str, Any], picture: Callable[[str], str]) -> str:
    """Fill in the variables, and replace the path of each picture with `picture(path)`, which may raise DeckError."""
    fields, body = split(text)
    slide, problems = "Title slide", []

    def value_of(code: re.Match[str]) -> str:
        value = {"var": variables, "meta": fields}.get(code["command"])
        if value is None:
            raise DeckError(f"{code[0]} cannot be shown in all three forms. Only var and meta can.")
        for key in code["name"].split("."):
            if not isinstance(value, dict) or key not in value:
                place = "examples.py" if code["command"] == "var" else "the front matter"
                raise DeckError(f"{code[0]} is not defined in {place}.")
            value = value[key]
        return str(value) if code["command"] == "var" else flat(value)

    def replace(part: re.Match[str]) -> str:
        nonlocal slide
        try:
            if part["title"]:
                slide = 'Slide "{}"'.format(re.sub(r" *\{[#.\w].*\} *$", "", part["title"]))
            if re.match(r" *\{\w+[ ,}]", part["language"] or ""):
                raise DeckError(f"{part['language']} cells are not run. Show code with ```python, or add a picture.")
            if part["settings"]:
                raise DeckError("Move the settings between --- lines to the top of the file.")
            kept = part["caption"] + picture(part["path"].strip("<> ")) if part["caption"] else part[0]
            return "" if part["comment"] else re.sub(SHORTCODE, value_of, kept)
        except DeckError as error:
            problems.append(f"{slide}: {error}")
            return ""

    expanded = PARTS.sub(replace, front_matter(fields) + body)
    if problems:
        raise DeckError("\n".join(problems))
    return expanded
