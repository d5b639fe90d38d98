"""The outputs that are saved in the lessons carry today's scripts."""

import base64
import json
import re
import zlib
from pathlib import Path

import nbformat

from ringlab.classroom.site.strangers import PLAYER
from ringlab.views.built import script


def embedded_scripts(html):
    """Yield each script in an output, with the names of the built scripts that it may be."""
    for packed, mount in PLAYER.findall(html):
        yield json.loads(zlib.decompress(base64.b64decode(packed)))[0], [mount.partition(".")[0]]
    for code in re.findall(r'(?s)<script class="ringlab-notebook">(.*?)</script>', html):
        yield code, ["chart", "verdict"]


def test_no_lesson_embeds_an_older_script():
    seen, stale = set(), set()
    for path in (Path(__file__).parents[2] / "notebooks").glob("*.ipynb"):
        outputs = [output for cell in nbformat.read(path, 4).cells for output in cell.get("outputs", ())]
        for output in outputs:
            for code, names in embedded_scripts(output.get("data", {}).get("text/html", "")):
                seen.update(names)
                if code.strip() not in [script(name).strip() for name in names]:
                    stale.add(path.name.partition("_")[0])
    assert not stale, f"run: python3 lab.py refresh {' '.join(sorted(stale))}"
    assert seen >= {"player", "scene", "curves", "verdict"}
