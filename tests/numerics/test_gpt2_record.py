"""The stored GPT-2 record, and the lessons' conclusions on each of its matrices."""

import numpy as np
import pytest
from lesson_definitions import definitions

from ringlab.numerics import _record, gpt2_record
from ringlab.training.shapes import SHAPES


def test_the_record_is_small_complete_and_safe_from_edits():
    gpt2_record().ready.clear()
    record = gpt2_record()
    assert _record.FILE.stat().st_size < 3e6
    assert set(record.ready) == set(dict(SHAPES["gpt2-small"]))
    assert record.ready["wte.weight"] == 1
    with pytest.raises(ValueError, match="read-only"):
        record.gradients[0] = 0


def test_no_rank_is_a_copy_or_a_mixture_of_others():
    assert np.linalg.matrix_rank(gpt2_record().gradients) == 256


@pytest.mark.parametrize("matrix", range(3))
def test_loss_scaling_recovers_what_dividing_first_loses(matrix):
    lesson, x = definitions("09"), np.split(gpt2_record().gradients, 3, axis=1)[matrix]

    def wrong(scale):
        mean = lesson.ring_sum((scale * x).astype(np.float16) / len(x)).astype(float) / scale
        return np.mean(~np.isclose(mean, x.mean(axis=0), rtol=0.1, atol=0))

    assert wrong(1) > 0.05 and wrong(1024) < wrong(1) / 10


@pytest.mark.parametrize("name", gpt2_record().blocks)
def test_a_scale_per_block_repairs_int8(name):
    int8, record = definitions("12").Int8(), gpt2_record()
    x, scale = record.blocks[name], record.largest[name][:, None] / 127
    one = np.linalg.norm(np.rint(x / scale) * scale - x) / np.linalg.norm(x)
    formula = np.sqrt(np.mean(scale**2) / 12) / x.std()
    assert formula / 2 < one < formula  # elements far below one step have less to lose
    decoded = [int8.decode(int8.encode(row), row.size) for row in x]
    assert np.linalg.norm(decoded - x) / np.linalg.norm(x) < one / 5
