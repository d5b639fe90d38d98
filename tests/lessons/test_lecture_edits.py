"""What a lecturer writes reaches all three forms of the deck, or the build names the slide."""

import importlib
import os
import posixpath
import re
import shlex
import shutil
import subprocess
import zipfile
from pathlib import Path
from xml.etree import ElementTree

import pytest
from bs4 import BeautifulSoup

HERE = Path(__file__).resolve().parent
QUARTO = shlex.split(os.environ.get("QUARTO") or "quarto")
needs_tools = pytest.mark.skipif(
    not os.environ.get("CI") and not all(map(shutil.which, (QUARTO[0], "pdftotext"))), reason="needs Quarto and Poppler"
)
pytestmark = [pytest.mark.slow, needs_tools]

# Title: the slide's content, and a word of its error.
BEFORE_QUARTO = {
    "Missing": ("![](absent.png)", "absent.png"),
    "Not a picture": ("![](deck.qmd)", "cannot be read"),
    "Variable": ("{{< var absent >}}", "not defined"),
    "Video": ("{{< video film.mp4 >}}", "video"),
    "Cell": ("```{python}\n1 + 1\n```", "not run"),
}
IN_QUARTO = {
    "Tall": ("- point\n" * 14, "does not fit"),
    "Rows": ("| a |\n|---|\n" + "| 1 |\n" * 14, "does not fit"),
    "Crowded": ("![](figures/message)\n\n" + "- point\n" * 8, "does not fit"),
    "Code": (f"```python\n{'x = 1; ' * 20}\n```", "too wide"),
    "Equation": (f"$${'x + ' * 50}x$$", "too wide"),
    "Long " * 40 + "title": ("", "too long"),
    "HTML": ("<iframe></iframe>", "Raw html"),
    "LaTeX": (r"\textbf{bold}", "Raw tex"),
    "Typo": (r"$\alhpa$", "alhpa"),
    "Colour": ('[red]{style="color: red"}', "style"),
    "Tabs": ("::: panel-tabset\ntext\n:::", "panel-tabset"),
    "Citation": ("[@key]", "citation"),
    "Link": ("[there](#absent)", "nowhere"),
    "Footnote": ("text[^absent]", "not defined"),
    "Nested": ("- ![](figures/message)", "picture"),
}


@pytest.fixture
def build(monkeypatch, tmp_path):
    """A function that builds a deck in `tmp_path`, and returns the lines of its error."""
    monkeypatch.syspath_prepend(HERE.parents[1] / "lecture")
    builder, source = map(importlib.import_module, ("build", "source"))

    def run(deck):
        if isinstance(deck, str):
            (tmp_path / "deck.qmd").write_text(deck, encoding="utf-8")
            deck = tmp_path / "deck.qmd"
        try:
            builder.render(QUARTO, tmp_path, builder.prepare(deck, tmp_path))
        except source.DeckError as error:
            return str(error).splitlines()
        return []

    return run


def test_ordinary_slides_reach_all_three_forms(build, tmp_path):
    assert build(HERE / "decks" / "ordinary.qmd") == []
    pdf = subprocess.check_output(["pdftotext", tmp_path / "ring-allreduce.pdf", "-"], encoding="utf-8")
    page = BeautifulSoup((tmp_path / "ring-allreduce.html").read_text(encoding="utf-8"), "html.parser")
    with zipfile.ZipFile(tmp_path / "ring-allreduce.pptx") as package:
        names = package.namelist()
        parts = {name: ElementTree.fromstring(package.read(name)) for name in names if name.endswith((".xml", ".rels"))}
    slides = [parts[f"ppt/slides/slide{number + 1}.xml"] for number in range(pdf.count("\f"))]
    texts = ["".join(slide.itertext()) for slide in slides]
    assert len(parts["ppt/presentation.xml"].findall(".//{*}sldId")) == len(slides)
    phrases = (
        "first@example.org|Second Lecturer|Example School|Spring term|Course footer|A section|Subheading|small print|"
        "costs $5 // 50% [sic]|1. May, 12:30|Its definition|NVLink|Table caption|Conclusion|Picture caption|Underneath|"
        "Above|left.py|leftmost|Rightmost|Below|Warning|Careful|Quotation|Aside|Untitled|Secondly|Tenth"
    )
    for text in (pdf, page.select_one(".slides").get_text(), "".join(texts)):
        assert [phrase for phrase in phrases.split("|") if phrase not in text] == []
    assert len(page.select(".slides img")) == sum(len(slide.findall(".//{*}pic")) for slide in slides) == 4
    boxes = subprocess.check_output(["pdftotext", "-bbox", tmp_path / "ring-allreduce.pdf", "-"], encoding="utf-8")
    left = {word: float(x) for x, word in re.findall(r'xMin="(.*?)".*>(\w+)</word>', boxes)}
    assert left["Outer"] == left["Outermost"] < left["Middle"] == left["Sibling"] < left["Inner"]
    assert left["Clicked"] < left["Indented"] and re.search(r"2\.\s+Outermost", pdf)
    assert "T = 2((P − 1)/P)Sβ + a/(2b)" in "".join(texts)
    for pages in (pdf.split("\f"), texts):
        assert ["Revealed" in text for text in pages if "Question" in text] == [False, True, True, True]
    for name, part in parts.items():  # PowerPoint refuses a file with a dangling relationship
        for link in part.findall("{*}Relationship"):
            target = posixpath.normpath(f"{name}/../../{link.get('Target')}")
            assert link.get("TargetMode") == "External" or target in names


@pytest.mark.parametrize("slides", [BEFORE_QUARTO, IN_QUARTO], ids=["before Quarto", "in Quarto"])
def test_the_build_names_every_slide_that_it_cannot_show(build, slides):
    body = "".join(f"## {title}\n\n{content}\n\n" for title, (content, _) in slides.items())
    errors = build(f"---\ntitle: Deck\n---\n\n## Fine\n\nText\n\n{body}")
    said = dict(re.findall(r'^Slide.*? "(.*?)": (.*)', "\n".join(errors), re.M))
    assert said.keys() == slides.keys(), errors
    assert {title: said[title] for title, (_, word) in slides.items() if word not in said[title]} == {}


@pytest.mark.parametrize(("field", "word"), [("logo: school.png", "logo"), ("subtitle: Week 3: rings", "quotes")])
def test_front_matter_that_would_be_lost_is_refused(build, field, word):
    assert re.match(f"Title slide: .*{word}", build(f"---\ntitle: Deck\n{field}\n---\n")[0])
