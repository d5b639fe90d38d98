"""An OSU table ends at other output."""

import pytest

from ringlab.timing.logs.text import parse

SIZES = [4 << i for i in range(8)]
HEADER = "# Size       Avg Latency(us)\n"
TITLE = "# OSU MPI Allreduce Latency Test v7.3\n"
ROWS = [f"{size:<10}{12 + size / 500:18.2f}\n" for size in SIZES]
TABLE = HEADER + "".join(ROWS)
OTHER = "\nStep Kelvin\n" + "".join(f"{100 * step} 290.5\n" for step in range(1, 30))


@pytest.mark.parametrize(
    ("log", "sizes"),
    [
        (TITLE + TABLE + OTHER, [SIZES]),
        (TITLE + TABLE + OTHER + TITLE + TABLE, [SIZES, SIZES]),
        (TITLE + TABLE + "# Datatype: MPI_FLOAT.\n" + TABLE, [SIZES * 2]),
        (TITLE + HEADER + "".join(ROWS[:4]) + "1 2 nodes\n" + "".join(ROWS[4:]), [SIZES]),
        (TITLE + HEADER + "".join(ROWS[:4]) + "a warning\n" + "".join(ROWS[4:]), [SIZES]),
        (TITLE + TABLE + "JobID NCPUS\n4812345 8\n", [SIZES]),
        (TITLE + TABLE + "4812345 8 COMPLETED\n", [SIZES]),
        (TITLE + TABLE + "#bytes MB/s\n" + "".join(f"{2**k} 5.0\n" for k in range(1, 20)), [SIZES]),
        (TITLE + HEADER + "".join(ROWS[:4]) + "# " + "".join(ROWS[4:]), [SIZES[:4] + SIZES[5:]]),
        (TITLE + HEADER + ROWS[0] + "UCX WARN\n" + "".join(ROWS[4:]), [SIZES[:1] + SIZES[4:]]),
        (TITLE + HEADER + ROWS[0] + "1 2 nodes\n" + "".join(ROWS[4:]), [SIZES[:1] + SIZES[4:]]),
        (TITLE + TABLE + "JobID NCPUS\n4096 8\n", [SIZES]),
        (TITLE + TABLE + "Size Min Max\n4096 8.00 9.00\n", [SIZES]),
        (TITLE + TABLE + "Step Kelvin\n5000 290.50\n", [SIZES]),
        ((TITLE + TABLE).replace(" ", "\xa0"), [SIZES]),
    ],
)
def test_only_the_tables_own_rows_are_read(log, sizes):
    sections = [section for section in parse(log, "job.out") if section.records]
    assert [[record.nbytes for record in section.records] for section in sections] == sizes
