"""pyproject.toml, environment.yml, constraints.txt and what is installed must name the same things."""

import ast
import importlib.metadata
import json
import os
import re
import sys
import tomllib
from pathlib import Path

import pytest
import yaml
from packaging.requirements import Requirement
from packaging.utils import canonicalize_name
from packaging.version import Version

ROOT = Path(__file__).parents[2]
PROJECT = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]
CONDA = yaml.safe_load((ROOT / "environment.yml").read_text())
PINS = [Requirement(line) for line in (ROOT / "constraints.txt").read_text().splitlines() if not line.startswith("#")]
PYTHONS = ["3.13", "3.14", "3.15"]

# The first releases without CVE-2026-42557 (one click on a saved output runs commands), CVE-2026-44727 (stored
# script through /nbconvert) and CVE-2026-39378 (nbconvert reads files).
SAFE = {"jupyterlab": "4.5.7", "jupyter-server": "2.20.0", "nbconvert": "7.17.1"}


def dependencies(extra=None):
    lines = PROJECT["dependencies"] if extra is None else PROJECT["optional-dependencies"][extra]
    return {canonicalize_name(need.name): need for need in map(Requirement, lines)}


def pins_for(python):
    """{name: version} of the pins that hold on Linux for one Python."""
    here = {
        "python_version": python,
        "python_full_version": f"{python}.9",
        "sys_platform": "linux",
        "platform_system": "Linux",
        "os_name": "posix",
    }
    return {
        canonicalize_name(pin.name): next(iter(pin.specifier)).version
        for pin in PINS
        if pin.marker is None or pin.marker.evaluate(here)
    }


def imported_distributions(folder):
    """{distribution: a file that imports it}, including imports inside functions."""
    providers, found = importlib.metadata.packages_distributions(), {}
    for path in folder.rglob("*.py"):
        for node in ast.walk(ast.parse(path.read_bytes())):
            modules = [alias.name for alias in node.names] if isinstance(node, ast.Import) else []
            modules += [node.module] if isinstance(node, ast.ImportFrom) and not node.level else []
            for top in {module.partition(".")[0] for module in modules} - {*sys.stdlib_module_names, "ringlab"}:
                found[canonicalize_name(providers.get(top, [top])[0])] = path.name
    return found


@pytest.mark.slow
def test_every_package_that_ringlab_imports_is_declared():
    imported = imported_distributions(ROOT / "ringlab")
    declared = {*dependencies(), *dependencies("mpi"), *dependencies("torch"), *dependencies("media"), "setuptools"}
    assert {"numpy", "bleach"} <= set(imported)
    assert {name: file for name, file in imported.items() if name not in declared} == {}


def test_environment_yml_has_the_names_and_ranges_of_pyproject():
    conda = [line for line in CONDA["dependencies"] if isinstance(line, str)]
    needs = [need for need in map(Requirement, conda[1:]) if need.name != "pip"]
    packages = {canonicalize_name(need.name): need.specifier for need in needs}
    assert packages == {name: need.specifier for name, need in (dependencies() | dependencies("quick")).items()}


def test_environment_yml_serves_conda_and_binder():
    python, pip = CONDA["dependencies"][0], CONDA["dependencies"][-1]
    assert re.fullmatch(r"python=3\.\d+", python), "one minor version: repo2docker then starts from it"
    assert python.removeprefix("python=") in PYTHONS
    assert "pip" in CONDA["dependencies"]
    assert pip == {"pip": ["-e ."]}, "conda does not install the project itself"
    assert CONDA["channels"] == ["conda-forge", "nodefaults"]
    assert not any((ROOT / name).exists() for name in ("binder", ".binder")), "Binder would ignore the root file"


@pytest.mark.skipif(sys.platform == "win32", reason="Windows has no executable bit")
def test_post_build_can_be_run():
    assert (ROOT / "postBuild").stat().st_mode & 0o111
    assert (ROOT / "postBuild").read_text().startswith("#!/bin/bash\n")


@pytest.mark.parametrize("python", PYTHONS)
@pytest.mark.parametrize("extra", [None, *PROJECT["optional-dependencies"]])
def test_every_dependency_is_pinned_inside_its_range(python, extra):
    pins = pins_for(python)
    for name, need in dependencies(extra).items():
        assert name in pins, f"{name} has no pin for Python {python}"
        assert need.specifier.contains(pins[name]), f"{name} is pinned to {pins[name]}, outside {need.specifier}"


@pytest.mark.parametrize("python", PYTHONS)
def test_each_pin_is_one_exact_version(python):
    for pin in PINS:
        assert [spec.operator for spec in pin.specifier] == ["=="], pin
    names = [
        canonicalize_name(pin.name)
        for pin in PINS
        if pin.marker is None or pin.marker.evaluate({"python_version": python, "python_full_version": f"{python}.9"})
    ]
    assert len(names) == len(set(names)), "two pins for one package would fight"


@pytest.mark.parametrize("name", SAFE)
@pytest.mark.parametrize("python", PYTHONS)
def test_pins_are_at_or_above_the_security_fixes(name, python):
    assert Version(pins_for(python)[name]) >= Version(SAFE[name])


def test_every_file_names_the_same_python():
    version = (ROOT / ".python-version").read_text().strip()
    assert re.fullmatch(r"3\.\d+", version)
    assert f"NEEDS = ({version.replace('.', ', ')})" in (ROOT / "lab.py").read_text()
    assert f'python_version = "{version}"' in (ROOT / "pyproject.toml").read_text()
    assert f"python:{version}-" in (ROOT / "cluster/Containerfile").read_text()
    assert f"Python {version}" in (ROOT / "README.md").read_text()


def test_constraints_record_no_address():
    text = (ROOT / "constraints.txt").read_text()
    assert not re.search(r"://|--index|--find-links|--hash", text)


def test_what_is_installed_is_inside_the_ranges():
    for extra in (None, "test") if os.environ.get("CI") else (None,):
        for name, need in dependencies(extra).items():
            if need.marker and not need.marker.evaluate():
                continue
            version = importlib.metadata.version(name)
            assert need.specifier.contains(version, prereleases=True), f"{name} {version} is not {need.specifier}"


def test_the_test_extra_includes_the_quick_one():
    assert dependencies("quick").items() <= dependencies("test").items()


def test_the_build_backend_is_pinned_too():
    """lab.py builds without isolation, so that --wheels needs no network and setuptools is the pinned one."""
    wanted = [
        Requirement(line) for line in tomllib.loads((ROOT / "pyproject.toml").read_text())["build-system"]["requires"]
    ]
    assert [need.name for need in wanted] == ["setuptools"]
    assert wanted[0].specifier.contains(pins_for("3.15")["setuptools"])


def test_the_projects_package_json_says_nothing_of_scripts_in_its_folder():
    """.venv lies there too: with "type": "module", Node cannot run JupyterLab's own, and each start would print why."""
    assert "type" not in json.loads((ROOT / "package.json").read_text())


def test_no_floor_is_above_the_version_on_colab():
    lines = (ROOT / "tests/platforms/colab-pins.txt").read_text().splitlines()
    colab = dict(line.split("==") for line in lines if not line.startswith("#"))
    colab = {canonicalize_name(name): version for name, version in colab.items()}
    needs = dependencies()
    assert {"ipykernel", "ipython", "numpy"} <= needs.keys() & colab.keys()
    assert [name for name in needs.keys() & colab.keys() if not needs[name].specifier.contains(colab[name])] == []
