"""The shapes of a model's parameters, in whatever form somebody has them."""

from numbers import Integral

from ..utils import validate
from ..verdicts import BadInput


def named_shapes(shapes):
    """A list of (name, shape) in the order given; BadInput for what is no shape, and when there are none.

    shapes: shapes, or (name, shape) pairs, or a dict; for a shape also a whole number or anything with `.shape`.
    """
    pairs = list(shapes.items()) if isinstance(shapes, dict) else validate.several("shapes", shapes, "arrays", 0)
    if not pairs:
        raise BadInput("shapes= is empty", "give the shape of at least one array")
    found = []
    for number, entry in enumerate(pairs):
        named = isinstance(entry, (tuple, list)) and len(entry) == 2 and isinstance(entry[0], str)
        name, shape = entry if named else (f"array {number}", entry)
        if isinstance(shape, float) and validate.as_count(shape) is not None:
            shape = int(shape)
        # a number of numpy's has a shape as well, that of a single one
        shape = (shape,) if isinstance(shape, Integral) else getattr(shape, "shape", shape)
        sizes = [validate.as_count(size) for size in shape] if isinstance(shape, (tuple, list)) else [None]
        if any(size is None or size < 0 for size in sizes):
            raise BadInput(f"{name} has shape {validate.shown(shape)}", "a shape is whole numbers, none below 0")
        found.append((name, tuple(sizes)))
    return found
