"""For setuptools: a wheel has the lessons in it, so that `ringlab lab` needs no clone. Named in pyproject.toml."""

import shutil
from pathlib import Path

from setuptools.command.build_py import build_py


class WithLessons(build_py):
    """Copies notebooks/ to where `copies.PACKED` looks; in a clone that is installed as it stands there is no need."""

    def run(self):
        if self.editable_mode:
            return super().run()
        package = Path(self.build_lib, "ringlab")
        shutil.rmtree(package, ignore_errors=True)  # an earlier build's, with modules that are gone since
        super().run()
        lessons = package / "classroom" / "lessons" / "notebooks"
        shutil.copytree("notebooks", lessons, ignore=shutil.ignore_patterns(".*"))
