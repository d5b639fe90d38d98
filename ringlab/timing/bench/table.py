"""The rows of a bench as a table in the manner of nccl-tests, as JSON, and what is said while it runs."""

import sys

from ...utils import machine
from ...utils.format_units import rate_text, size_text, time_text
from ...utils.stored_files import save_rows
from ...utils.wording import plural

VERSION = 1  # of the files that --json writes
IN_JOB = ("mpi", "MPI_Allreduce", "torch.distributed")  # the rows that are measured on the ranks of the MPI job
HEAD = ("size", "who", "buffers", "time", "±", "algbw", "busbw", "of limit")


def text(rows, hosts=None):
    """The lines of the table, a part for each number of ranks; peers' ratios behind our rows."""
    lines, hosts = [], hosts or {}
    for ranks in sorted({row.ranks for row in rows}):
        mine = [row for row in rows if row.ranks == ranks]
        names = list(dict.fromkeys(row.who for row in mine if row.algorithm == row.who))
        several = len({row.algorithm for row in mine if row.algorithm not in names}) > 1
        cores = f"{machine.cpus():g} cores"
        head = f"{plural(ranks, 'rank')} on {', '.join(hosts.get(ranks) or [cores])}, float32, sum, in place"
        local = dict.fromkeys(row.who for row in mine if row.who not in IN_JOB)
        if hosts.get(ranks) and local:
            head += f"; but {', '.join(local)} on this machine's {cores}"
        lines.append(head + (": oversubscribed" if any(row.oversubscribed for row in mine) else ""))
        table = [[*HEAD, *(f"/ {name}" for name in names), *(["algorithm"] if several else [])]]
        for row in mine:
            table.append(_cells(row, mine, names) + ([row.algorithm] if several else []))
        widths = [max(len(cells[i]) for cells in table) for i in range(len(table[0]))]
        for cells in table:
            aligned = [
                cell.ljust(w) if i in (1, 2) else cell.rjust(w) for i, (cell, w) in enumerate(zip(cells, widths))
            ]
            lines.append("  " + "  ".join(aligned).rstrip())
        if any(map(_is_busy, mine)):
            lines.append("  busy: the turns differ by more than half their time, so something else ran; measure again")
        lines.append("")
    return lines


def _is_busy(row):
    """Whether the times of a row say more about what else ran than about the all-reduce."""
    return row.spread > row.seconds


def _cells(row, rows, names):
    cells = [
        size_text(row.nbytes),
        row.who,
        row.buffers,
        time_text(row.seconds),
        "busy" if _is_busy(row) else f"{50 * row.spread / row.seconds:.0f}%",
        rate_text(row.algbw),
        rate_text(row.busbw),
        "" if row.limit_share is None else f"{row.limit_share:.2f}",
    ]
    for name in names:
        other = next((r for r in rows if r.who == name and r.nbytes == row.nbytes), None)
        cells.append("" if other is None or row.who in names else f"{row.over(other):.2f}")
    if not row.right:
        cells[3] += " WRONG"
    return cells


def save(rows, path):
    """Write the rows as JSON: a list of objects."""
    save_rows(path, (row._asdict() for row in rows), "benchmark file", version=VERSION)


class Status:
    """One line on a terminal that says what is going on; nothing where nobody watches."""

    def __init__(self, stream=None):
        self._stream = stream or sys.stderr
        self._shown = self._stream.isatty()

    def say(self, text):
        """Show `text` instead of what was shown."""
        if self._shown:
            self._stream.write(f"\r\x1b[K{text} ...")
            self._stream.flush()

    def clear(self):
        """Take the line away."""
        if self._shown:
            self._stream.write("\r\x1b[K")
            self._stream.flush()
