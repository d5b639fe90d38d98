"""Read the parameters of a user's function, whose annotations may name what only a type checker imports."""

import functools
import inspect
import sys

signature_of = inspect.signature
if sys.version_info >= (3, 14):
    from annotationlib import Format

    signature_of = functools.partial(inspect.signature, annotation_format=Format.STRING)
