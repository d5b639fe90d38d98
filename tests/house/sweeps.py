"""A pytest plugin that leaves two thirds of the cases of a `sweep` to the weekly tier, unless its file is named.

Mark a test as a sweep if it checks one property on many similar inputs. Do not mark tests of released data, or tests
that need Chromium, MPI or PyTorch: CI runs those in full.
"""

import math
import random
from collections import defaultdict

import pytest


@pytest.hookimpl(tryfirst=True)  # before -m selects by marks
def pytest_collection_modifyitems(session, items):
    sweeps = defaultdict(list)
    for item in items:
        if item.get_closest_marker("sweep") and not item.get_closest_marker("night"):
            sweeps[item.path, item.originalname].append(item)
    for (path, name), cases in sweeps.items():
        if not session.isinitpath(path):
            random.Random(name).shuffle(cases)  # every third case could miss a value of one parameter altogether
            for case in cases[math.ceil(len(cases) / 3) :]:
                case.add_marker("night")
