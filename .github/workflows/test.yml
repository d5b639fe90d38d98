# The checks for a contribution on Linux, and what a student runs on the three real systems. full.yml has the rest.
name: Tests

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
  schedule:
    - cron: "17 4 1 * *"  # new releases of dependencies can break an unconstrained install

permissions:
  contents: read

env:
  CI: ""  # as on a student's machine, tests that need PyTorch, MPI or Chromium may skip

jobs:
  checks:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-python@v6
        with:
          python-version-file: .python-version
          cache: pip
          cache-dependency-path: constraints.txt
      - uses: actions/setup-node@v6
        with:
          node-version: "26"
      - uses: quarto-dev/quarto-actions/setup@v2
        with:
          version: "1.9.38"
      - id: install
        run: |
          python lab.py install test docs media
          npm install --no-package-lock --no-audit --no-fund
      - name: Lint, types and the lecture
        env:
          CI: "1"  # a missing tool is a failure
        run: .venv/bin/python tests/run.py --part ruff format mypy bandit js-built js-lint js-types js-unit lecture
      - name: Layers, manual, compatibility and grader
        if: ${{ !cancelled() && steps.install.outcome == 'success' }}
        run: >-
          .venv/bin/python tests/run.py -n 2 --dist loadfile -m "not browser and not night"
          tests/house tests/compatibility tests/classroom/grading tests/classroom/checker
          --junitxml=build/test-reports/checks.xml
      - name: Keep the tests' durations
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: durations-checks
          path: build/test-reports
          if-no-files-found: ignore

  quick:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-python@v6
        with:
          python-version-file: .python-version
          cache: pip
          cache-dependency-path: constraints.txt
      - run: python lab.py doctor
      - run: python lab.py test
      - name: Keep the tests' durations
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: durations-${{ matrix.os }}
          path: build/test-reports
          if-no-files-found: ignore

  install:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
        kind: [wheel]
        python: ["3.15"]
        include:
          - {os: ubuntu-latest, kind: git, python: "3.15"}
          - {os: ubuntu-latest, kind: lowest, python: "3.13"}  # the package's floor, which Colab has
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0  # the git install clones this checkout
      - uses: actions/setup-python@v6
        with:
          python-version: ${{ matrix.python }}
      - run: python -m pip install -c constraints.txt uv
      - run: python tests/platforms/installs.py ${{ matrix.kind }} --run commands lessons
