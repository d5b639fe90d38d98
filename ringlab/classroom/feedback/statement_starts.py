"""Where statements begin in bytecode, as far as Python's line events do not say."""

import dis
import functools
import itertools
from dataclasses import dataclass
from types import CodeType

ENDS = ("STORE_", "DELETE_", "POP_TOP", "POP_JUMP", "NOP")  # the last instruction of a statement or a header


@dataclass(frozen=True)
class Layout:
    """Offsets of instructions.

    `mid_line` may begin a statement after a semicolon or a colon. `inlined` belong to comprehensions, which
    run in their function's frame and report a line for every item. `headers` has the column of the loop's header
    for each jump back to it within one line. Python reports that line at the jump, which has the position of the
    loop's body.
    """

    mid_line: frozenset[int]
    inlined: frozenset[int]
    headers: dict[int, int]


@functools.lru_cache(256)
def layout_of(code: CodeType) -> Layout:
    instructions = list(dis.get_instructions(code))
    inlined: set[int] = set()
    for index, one in enumerate(instructions):
        if one.opname == "LOAD_FAST_AND_CLEAR":
            end = next((later.argval for later in instructions[index:] if later.opname == "FOR_ITER"), 0)
            inlined.update(range(one.offset, end + 4))  # with the two instructions that end the loop
    mid_line = frozenset(
        one.offset
        for last, one in itertools.pairwise(one for one in instructions if one.opname != "NOT_TAKEN")
        if last.opname.startswith(ENDS) and not one.opname.startswith("STORE_") and last.offset not in inlined
        if last.positions and one.positions and last.positions != one.positions
        if one.positions.lineno and last.positions.end_lineno == one.positions.lineno
    )
    return Layout(mid_line, frozenset(inlined), _headers(instructions))


def _headers(instructions: list[dis.Instruction]) -> dict[int, int]:
    positions = {one.offset: one.positions for one in instructions}
    headers = {}
    for jump in instructions:
        if jump.opname != "JUMP_BACKWARD":
            continue
        source, target = jump.positions, positions[jump.argval]
        if source and target and source.lineno == target.lineno and (target.col_offset or 0) < (source.col_offset or 0):
            headers[jump.offset] = target.col_offset or 0
    return headers
