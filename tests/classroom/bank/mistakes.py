"""Wrong answers as edits of correct ones, with the facts that their reports must give and the line to mark."""

import itertools
import linecache
import re
import threading

import numpy as np
import pytest

import ringlab as rl

RING = """\
def my_ring(chunks, rank, send, recv):
    p = len(chunks)
    right, left = (rank + 1) % p, (rank - 1) % p
    for k in range(p - 1):
        send(chunks[(rank - k) % p], right)
        chunks[(rank - k - 1) % p] += recv(left)
    for k in range(p - 1):
        send(chunks[(rank + 1 - k) % p], right)
        chunks[(rank - k) % p] = recv(left)
    return chunks
"""
MEAN = """\
def weighted_mean(comm, grad, count):
    if count == 0:
        grad = np.zeros_like(grad)
    total = comm.allreduce(grad * count)
    n = comm.allreduce(count)
    return total / n
"""
TRAIN = """\
def train_replica(comm, w, batches, gradient, learning_rate):
    w = comm.broadcast(w)
    for batch in batches:
        shard = batch[comm.rank :: comm.size]
        grad = weighted_mean(comm, gradient(w, shard), len(shard))
        w = w - learning_rate * grad
    return w
"""
SENDRECV = """\
def sendrecv(chunk, right, left):
    sender = threading.Thread(target=right.send_bytes, args=(chunk.tobytes(),), daemon=True)
    sender.start()
    received = left.recv_bytes()
    sender.join()
    return np.frombuffer(received, chunk.dtype)
"""
GATHER = """\
def ring_allgather(x, rank, p, right, left):
    parts = [None] * p
    parts[rank] = x
    for k in range(p - 1):
        parts[(rank - k - 1) % p] = sendrecv(parts[(rank - k) % p], right, left)
    return np.concatenate(parts)
"""
BUCKETS = """\
def make_buckets(sizes, cap):
    buckets, total = [], cap
    for i, size in enumerate(sizes):
        if total + size > cap:
            buckets.append([])
            total = 0
        buckets[-1].append(i)
        total += size
    return buckets
"""
CHECKS = {
    RING: lambda f, **options: rl.check(f, **{"ranks": 4, "at_most": "ring"} | options),
    MEAN: rl.exercises.mean.check,
    TRAIN: rl.exercises.training_loop.check,
    GATHER: rl.exercises.pipes.check,
    BUCKETS: lambda f: rl.exercises.bucketing.check(make_buckets=f, start_bucket=None),
}
ADDS_TWICE = {9: "chunks[(rank - k) % p] += recv(left)"}
cells = itertools.count()


def edited(source, edits):
    """An edit replaces a line, and `<` dedents it."""
    lines = source.splitlines()
    for number, text in (edits or {}).items():
        indent = " " * (len(lines[number - 1]) - len(lines[number - 1].lstrip()))
        parts = (indent[4:] + part[1:] if part.startswith("<") else indent + part for part in text.split("\n"))
        lines[number - 1] = "\n".join(parts)
    return "\n".join(lines) + "\n"


def define(source, edits=None, has_source=True):
    """Run the lessons' cells and then `source`, as a kernel does."""
    namespace = {"__name__": "__main__", "np": np, "rl": rl, "threading": threading}
    for cell in (MEAN, SENDRECV, edited(source, edits)):
        name = f"<ipython-input-{next(cells)}>"
        if has_source:
            linecache.cache[name] = (len(cell), None, cell.splitlines(True), name)
        exec(compile(cell, name, "exec"), namespace)
    return namespace[source[4 : source.index("(")]]


def check(source, edits=None, **options):
    return CHECKS[source](define(source, edits), **options)


def sentences(result):
    return re.split("\nCase: |\nWhat your code did", repr(result))[0]


def marked_lines(result):
    return [int(number) for number in re.findall(r"(?m)^ > +(\d+)", repr(result))]


def case(name, source, edits, facts, guilty=0, slow=True):
    return pytest.param(source, edits, facts, guilty, id=name, marks=[pytest.mark.slow] * slow)


# The numbers follow from the inputs 1, 10, 100 and 1000, and from the edited line.
MISTAKES = [
    case(
        "stale counter",
        RING,
        {7: "for i in range(p - 1):"},
        ["line 8, `k` is still 2", "line 7 counts `i`"],
        slow=False,
    ),
    case(
        "half-renamed counter",
        RING,
        {7: "for j in range(p - 1):", 9: "chunks[(rank - j) % p] = recv(left)"},
        ["line 8, `k` is still 2"],
    ),
    case("return in a loop", RING, {10: "    return chunks"}, ["inside the loop on line 7", "1 of its 3 times"], 10),
    case(
        "nested loops",
        RING,
        {
            7: "    for k in range(p - 1):",
            8: "    send(chunks[(rank + 1 - k) % p], right)",
            9: "    chunks[(rank - k) % p] = recv(left)",
        },
        ["line 7 is inside the loop on line 4"],
        7,
    ),
    case(
        "dedented line", RING, {9: "<chunks[(rank - k) % p] = recv(left)"}, ["line 9 is outside the loop on line 7"], 9
    ),
    case("precedence", RING, {8: "send(chunks[rank + 1 - k % p], right)"}, ["3 + 1 - (0 % 4) = 4", "`chunks[4]`"], 8),
    case(
        "trailing comma", RING, {3: "left = (rank - 1) % p\nright = (rank + 1) % p,"}, ["a tuple, `(1,)`", "line 4"], 4
    ),
    case(
        "sum over both axes",
        RING,
        {6: "chunks[(rank - k - 1) % p] = np.sum([chunks[(rank - k - 1) % p], recv(left)])"},
        ["is now 2002", "neither the sum of the two, 1001,", "`np.sum` gives the single number"],
    ),
    case(
        "insert",
        GATHER,
        {5: "x = sendrecv(x, right, left)\nparts.insert((rank - k - 1) % p, x)"},
        ["line 6, `parts.insert((rank - k - 1) % p, x)` makes `parts` longer"],
    ),
    case(
        "insert into chunks",
        RING,
        {9: "chunks.insert((rank - k) % p, recv(left))"},
        ["would change the number of chunks"],
    ),
    case(
        "item set twice",
        GATHER,
        {5: "parts[(rank - k) % p] = x = sendrecv(x, right, left)"},
        ["Line 5 overwrites `parts[0]`, which line 3 has already set"],
    ),
    case(
        "NaN times zero",
        MEAN,
        {3: "pass"},
        ["Rank 1 has no samples, so its `grad` is NaN"],
    ),
    case("empty result", GATHER, {6: "return x[:0]"}, ["returns an empty array"]),
    case(
        "one index for two jobs",
        RING,
        {5: "c = (rank - k) % p\nsend(chunks[c], right)", 6: "chunks[c] += recv(left)"},
        ["line 7 on rank 0 adds it to `chunks[0]`", "Line 6 uses the same index, `c`"],
        7,
    ),
    case(
        "while from one",
        RING,
        {7: "k = 1\nwhile k < p - 1:", 8: "send(chunks[(rank + 2 - k) % p], right)"}
        | {9: "chunks[(rank + 1 - k) % p] = recv(left)\nk += 1"},
        ["runs twice: from `k = 1` on line 7"],
    ),
    case(
        "remainder lost in a helper",
        TRAIN,
        {
            2: "def mine(batch):\n    n = len(batch) // comm.size\n    return batch[comm.rank * n :][:n]\n"
            "w = comm.broadcast(w)",
            4: "shard = mine(batch)",
        },
        ["No rank gets 6", "3 // 2 = 1: `//` drops the remainder, 1"],
    ),
    case("unweighted", MEAN, {4: "total = comm.allreduce(grad)"}, ["none weighted", "Line 4 passes `grad`"]),
    case("loop over a number", RING, {7: "for k in p:"}, ["line 7, the loop runs over `p`, which is a single number"]),
    case(
        "sum in a variable",
        RING,
        {6: "c = (rank - k - 1) % p\nnew = np.sum([chunks[c], recv(left)])\nchunks[c] = new"},
        ["on line 7, `new = np.sum([chunks[c], recv(left)])` computes", "single number 2002"],
    ),
    case(
        "index as the source",
        RING,
        {6: "c = (rank - k - 1) % p\nchunks[c] += recv(c)"},
        ["waits on line 7 for rank 2 (`c`)", "`c` comes from line 6"],
    ),
    case(
        "wrap that comes too late",
        RING,
        {3: "right, left = rank + 1, (rank - 1) % p\nif right > p:\n    right = 0"},
        ["`right > p` is False (`4 > 4`), so line 5 does not change `right`"],
    ),
    case(
        "one loop that ends early",
        RING,
        {
            4: "for k in range(2 * (p - 2)):",
            6: "c = (rank - k - 1) % p\nchunks[c] = recv(left) + (chunks[c] if k < p - 1 else 0)",
        }
        | {7: "for k in ():", 8: "pass", 9: "pass"},
        ["stores a complete chunk once", "The loop on line 4 runs 4 times"],
    ),
    case(
        "np.add without a target",
        RING,
        {6: "np.add(chunks[(rank - k - 1) % p], recv(left))"},
        ["line 6 discards the result of `np.add("],
        6,
    ),
    case(
        "own array never stored",
        GATHER,
        {2: "parts = [x[:0] for _ in range(p)]", 3: "pass", 5: "parts[rank - k - 1] = x = sendrecv(x, right, left)"},
        ["returns the arrays of ranks 1, 2 and 3", "`parts` is `[[], [10.1]"],
    ),
    case(
        "second division",
        TRAIN,
        {5: "grad = weighted_mean(comm, gradient(w, shard), len(shard)) / comm.size"},
        ["subtracts 0.03333 times the mean gradient", "where `comm.size` is 3"],
    ),
    case(
        "two names for the weights",
        TRAIN,
        {2: "new = comm.broadcast(w)", 6: "new = new - learning_rate * grad", 7: "return new"},
        ["Nothing in the loop on line 3 changes `w`"],
    ),
    case(
        "all-gather that counts up",
        RING,
        {8: "c = (rank + 1 + k) % p\nsend(chunks[c], right)", 9: "chunks[c - 1] = recv(left)"},
        ["`c` comes from line 8", "counts up (1, 2, 3)"],
    ),
    case(
        "a string as a flag",
        RING,
        {
            2: "p = len(chunks)\ndef put(c, x, adds):\n    if adds:\n        chunks[c] += x\n"
            "    else:\n        chunks[c] = x",
            6: "put((rank - k - 1) % p, recv(left), 'True')",
            9: "put((rank - k) % p, recv(left), 'False')",
        },
        ["`adds` is the string `'False'`, and any non-empty", "line 14 passes"],
    ),
    case(
        "pair unpacked the other way",
        RING,
        {3: "def both():\n    return (rank - 1) % p, (rank + 1) % p\nright, left = both()"},
        ["into `right, left`, so it gets `(rank - 1) % p`"],
    ),
    case(
        "chunks from a helper without return",
        RING,
        {2: "def prepare():\n    pass\nchunks = prepare()\np = len(chunks)"},
        ["`prepare` ends", "returns None"],
    ),
    case(
        "copy into a slot of another length",
        GATHER,
        {2: "parts = [x.copy() for _ in range(p)]", 5: "parts[rank - k - 1][:] = x = sendrecv(x, right, left)"},
        ["and cannot change its length"],
    ),
    case("plus as join", GATHER, {6: "return np.array([]) + parts[0]"}, ["element by element"]),
    case("adds in the all-gather", RING, ADDS_TWICE, ["it had 1, received 1111 and is now 1112"], 9),
    case(
        "=+", RING, {6: "chunks[(rank - k - 1) % p] =+ recv(left)"}, ["had 1, received 1000 and is now 1000", "`=+`"], 6
    ),
    case(
        "==",
        RING,
        {9: "chunks[(rank - k) % p] == recv(left)"},
        ["line 9 only compares", "`chunks[0]` is not changed"],
        9,
    ),
    case(
        "rebinding",
        RING,
        {9: "c = chunks[(rank - k) % p]\nc = recv(left)"},
        ["line 10 stores", "`chunks` is not changed"],
    ),
    case(
        "receive index",
        RING,
        {6: "chunks[(rank - k) % p] += recv(left)"},
        ["sends its `chunks[3]`", "adds it to `chunks[0]`"],
        6,
    ),
    case(
        "send index",
        RING,
        {5: "send(chunks[(rank + k) % p], right)"},
        ["(0 + 1) % 4 = 1", "received is `chunks[3]`"],
        5,
    ),
    case("counts from 1", RING, {7: "for k in range(1, p):"}, ["`k` is 1, 2, 3", "written for 0, 1, 2"]),
    case("a round too few", RING, {4: "for k in range(p - 2):"}, ["line 6 adds twice", "`range(4 - 2)`"], 4),
    case("a round too many", RING, {7: "for k in range(p):"}, ["sends 1 more message", "line 7 runs 4 times"]),
    case("wrong p", RING, {2: "p = len(chunks) - 1"}, ["wraps around at 3", "comes from line 2"]),
    case(
        "mirrored", RING, {3: "left, right = (rank + 1) % p, (rank - 1) % p"}, ["sends to the previous rank", "line 3"]
    ),
    case(
        "one neighbour",
        RING,
        {6: "chunks[(rank - k - 1) % p] += recv(right)"},
        ["for rank 1 (`right`), but that rank last sent to rank 2 (`right`)", "1 for 2, 2 for 3, 3 for 0"],
    ),
    case(
        "receives first",
        RING,
        {5: "got = recv(left)", 6: "send(chunks[rank], right)"},
        ["no rank gets to the `send` on line 6"],
    ),
    case(
        "receives twice", RING, {5: "send(chunks[(rank - k) % p], right)\nprint(recv(left))"}, ["calls `recv` twice"], 6
    ),
    case("empty loop", RING, {7: "for k in range(p - 1, 0):"}, ["loop on line 7 runs 0 times", "`range(4 - 1, 0)`"]),
    case("endless loop", RING, {7: "k = 0\nwhile k < p - 1:"}, ["line 8 does not end", "`k` is always 0"]),
    case(
        "loop over ranks",
        RING,
        {
            5: "for rank in range(p):\n    send(chunks[(rank - k) % p], (rank + 1) % p)",
            6: "    chunks[(rank - k - 1) % p] += recv((rank - 1) % p)",
        },
        ["overwrites the parameter `rank`"],
    ),
    case(
        "index for data",
        RING,
        {5: "send((rank - k) % p, right)"},
        ["line 5 sends `(rank - k) % p`, which is the number"],
        5,
    ),
    case("no return", RING, {10: "print(len(chunks))"}, ["without reaching a `return`"]),
    case("typo", RING, {9: "chunks[(rank - k) % p] = recv(lfet)"}, ["line 9 uses `lfet`", "`left`"]),
    case("breakpoint", RING, {8: "breakpoint()"}, ["line 8 stopped for the debugger", "use print() instead"], 8),
    case("input", RING, {8: "input('go on?')"}, ["line 8 asked for input", "call input() before"], 8),
    case("mpi4py's spelling", MEAN, {5: "n = comm.Allreduce(count)"}, ["line 5", "use comm.allreduce(x)"], 5),
    case(
        "misspelt method",
        MEAN,
        {5: "n = comm.alreduce(count)"},
        ["line 5", "closest name that it has is `allreduce`"],
        5,
    ),
    case(
        "discarded sum",
        MEAN,
        {4: "total = grad * count\ncomm.allreduce(total)"},
        ["line 5 discards the result"],
        5,
        slow=False,
    ),
    case(
        "divides by ranks",
        MEAN,
        {6: "return total / comm.size"},
        ["number of ranks, 2, and not of samples, 5", "Line 6 divides by `comm.size`"],
    ),
    case(
        "skips a collective",
        MEAN,
        {3: "return np.zeros_like(grad)"},
        ["rank 1 skips `comm.allreduce` on line 4", "`count == 0` is True"],
    ),
    case("unlike shapes", MEAN, {3: "grad = 0"}, ["shape (2,) and rank 1 gives it a number", "from line 3"]),
    case("== nan", MEAN, {2: "if grad[0] == np.nan:"}, ["`grad[0] == np.nan` cannot find NaN"], 2),
    case("early return", TRAIN, {7: "    return w"}, ["inside the loop on line 3", "only 1 of the 2 batches"], 7),
    case(
        "ascends",
        TRAIN,
        {6: "w = w + learning_rate * grad"},
        ["adds `learning_rate` times the mean gradient", "Line 6"],
    ),
    case(
        "one colon",
        TRAIN,
        {4: "shard = batch[comm.rank : comm.size]"},
        ["from line 4", "`batch[0:3]`", "ranks 0 and 1 overlap"],
    ),
    case("updates once", TRAIN, {6: "<w = w - learning_rate * grad"}, ["line 6 is outside the loop on line 3"]),
    case(
        "idle rank",
        TRAIN,
        {4: "n = -(-len(batch) // comm.size)\nshard = batch[comm.rank * n :][:n]"},
        ["the shards have [3, 3, 1] samples"],
    ),
    case(
        "swapped ends",
        GATHER,
        {5: "parts[rank - k - 1] = sendrecv(parts[rank - k], left, right)"},
        ["line 5 passes `right`, which is the sending end of a pipe, for the parameter `left`"],
    ),
    case(
        "sends its own",
        GATHER,
        {5: "parts[(rank - k - 1) % p] = sendrecv(x, right, left)"},
        ["sends its own array again", "changes `x`"],
    ),
    case(
        "wrong slot",
        GATHER,
        {5: "parts[(rank + k + 1) % p] = sendrecv(parts[rank - k], right, left)"},
        ["stores rank 3's array in `parts[1]`"],
    ),
    case(
        "overwritten ends",
        GATHER,
        {2: "right, parts = (rank + 1) % p, [None] * p"},
        ["line 2 overwrites the parameter `right`"],
        2,
    ),
    case("None from append", GATHER, {3: "parts = parts.append(x)"}, ["line 3, `parts.append` returns None"], 3),
    case(
        "count of the batch",
        TRAIN,
        {5: "grad = weighted_mean(comm, gradient(w, shard), len(batch))"},
        ["`len(batch)`, which is 3", "over 2 samples"],
    ),
    case(
        "peer in a dict",
        RING,
        {3: "left, to = (rank - 1) % p, {'right': rank + 1 % p}", 5: "send(chunks[rank], to['right'])"},
        ["3 + (1 % 4) = 4"],
        3,
    ),
    case(
        "sends its input",
        RING,
        {2: "p, own = len(chunks), [c.copy() for c in chunks]", 5: "send(own[rank - k], right)"},
        ["which holds 1, but", "is 1001"],
    ),
    case(
        "misspelt name",
        GATHER,
        {3: "parts[rank] = message = x", 5: "mesage = sendrecv(message, right, left)\nparts[rank - k - 1] = message"},
        ["in `mesage`, but that value is never used"],
    ),
    case(
        "in a helper",
        RING,
        {2: "def at(i):\n    return rank + i % p\np = len(chunks)", 5: "send(chunks[at(-k - 1)], right)"},
        ["on line 3, Python applies `%` first"],
        3,
    ),
    case(
        "used-up iterator",
        RING,
        {4: "ks = iter(range(p - 1))\nlist(ks)\nfor k in ks:"},
        ["line 6 runs 0 times", "`ks` is a range_iterator"],
    ),
    case("insert", GATHER, {5: "x = sendrecv(x, right, left)\nparts.insert(rank - k - 1, x)"}, ["still None"]),
    case("capstone", BUCKETS, {7: "buckets[i].append(i)"}, ["line 7 asks for `buckets[1]`", "has 1 item"]),
    case(
        "hidden exception",
        MEAN,
        {4: "total = grad\ntry:\n    total = comm.allreduce(grad * count.size)\nexcept Exception:\n    pass"},
        ["line 6 raises `AttributeError", "the `except` on line 7 hides"],
    ),
    case(
        "missing nonlocal",
        RING,
        {2: "p = 0\ndef grow():\n    p += len(chunks)\ngrow()"},
        ["line 4 assigns to `p`", "not the `p` of `my_ring`"],
    ),
    case(
        "helper's own variable",
        TRAIN,
        {2: "def step(w, g):\n    w = w - learning_rate * g", 6: "step(w, grad)"},
        ["line 3 stores", "`w` in `train_replica` is not changed"],
    ),
    case(
        "integer buffer",
        MEAN,
        {4: "mine = np.array([0] * len(grad))\nmine[:] = grad * count\ntotal = comm.allreduce(mine)"},
        ["on line 5", "array of integers: `mine`, made on line 4"],
    ),
    case(
        "bytes read as another dtype",
        GATHER,
        {6: "return np.frombuffer(b''.join([x.tobytes(), *parts][1:]), np.int64)"},
        ["other numbers than the inputs", "Line 6 returns `np.frombuffer("],
    ),
    case("array plus list", MEAN, {4: "total = comm.allreduce(grad * count + [count])"}, ["to every element"], 4),
    case("^ as a power", MEAN, {6: "return total * (count ^ -1)"}, ["not a power", "3 ^ -1 = -4"]),
    case(
        "conditional expression",
        RING,
        {9: "got = recv(left)\nchunks[(rank - k) % p] = got + chunks[0] if k < 0 else 0"},
        ["line 10, `k < 0` is False", "gives `0`"],
    ),
    case(
        "or with a bare number",
        MEAN,
        {2: "if count == 0 or 1:"},
        ["values of `grad` never reach", "`count == 0 or 1` is 3 == 0 or 1 = 1"],
    ),
    case(
        "updates go to a copy",
        RING,
        {2: "p, out = len(chunks), [c.copy() for c in chunks]", 6: "out[(rank - k - 1) % p] += recv(left)"}
        | {8: "send(out[(rank + 1 - k) % p], right)", 9: "out[(rank - k) % p] = recv(left)", 10: "return out"},
        ["line 5 on rank 0 sends `chunks[3]`", "line 6, in `out[3]`"],
    ),
    case(
        "counter moved too early",
        RING,
        {2: "p, at = len(chunks), rank", 5: "at = (at - 1) % p\nsend(chunks[at], right)"},
        ["line 5 has already changed `at` from 0 to 3 when line 6 uses it"],
    ),
    case(
        "continue skips an update",
        GATHER,
        {5: "got = parts[rank - k - 1] = sendrecv(x, right, left)\nif not len(got):\n    continue\nx = got"},
        ["`continue` on line 7 skips line 8"],
    ),
    case(
        "break ends a loop",
        GATHER,
        {5: "x = parts[rank - k - 1] = sendrecv(x, right, left)\nif len(x) == 0:\n    break"},
        ["runs once, because the `break` on line 7 ends it"],
    ),
    case(
        "index from a helper",
        RING,
        {2: "def wrap(i):\n    return abs(i) % p\np = len(chunks)", 6: "chunks[wrap(rank - k - 1)] += recv(left)"},
        ["On line 3, `abs(i) % p` is abs(-1) % 4 = 1"],
    ),
    case(
        "index from a lambda",
        RING,
        {2: "p, wrap = len(chunks), lambda i: abs(i) % p", 6: "chunks[wrap(rank - k - 1)] += recv(left)"},
        ["wrap(0 - 0 - 1) = 1", "`wrap` is `lambda i: abs(i) % p`"],
    ),
    case(
        "test that no rank meets",
        RING,
        {3: "left = (rank - 1) % p\nif rank == p:\n    right = 0\nelse:\n    right = rank + 1"},
        ["on line 4, `rank == p` is False (`3 == 4`)"],
    ),
    case(
        "global for nonlocal",
        RING,
        {2: "p = 0\ndef grow():\n    global p\n    p += len(chunks)\ngrow()"},
        ["`global p` on line 4", "`p` of `my_ring` is another variable"],
    ),
    case(
        "stored in the original",
        RING,
        {2: "p, out = len(chunks), [c.copy() for c in chunks]", 5: "send(out[(rank - k) % p], right)"}
        | {6: "out[(rank - k - 1) % p] += recv(left)", 8: "send(out[(rank + 1 - k) % p], right)", 10: "return out"},
        ["line 8 on rank 0 sends `out[0]`", "line 9, in `chunks[0]`"],
    ),
    case(
        "all-gather turns around",
        RING,
        {8: "send(chunks[(rank + 1 - k) % p], left)", 9: "chunks[(rank - k) % p] = recv(right)"},
        ["from round 3 on, line 8 makes rank 0 send to rank 3 (`left`)"],
    ),
    case(
        "--i in an index", RING, {9: "at = rank - k + 1\nchunks[--at % p] = recv(left)"}, ["`--at % p` is --1 % 4 = 1"]
    ),
    case(
        "else of a loop",
        RING,
        {9: "got = recv(left)\nif k < 0:\n    pass\n<else:\nchunks[(rank - k) % p] = got"},
        ["line 13 is outside the loop on line 7"],
    ),
    case(
        "a message that no branch uses",
        RING,
        {9: "got = recv(left)\nif k > 0:\n    chunks[(rank - k) % p] = got"},
        ["no chunk of rank 3 changes", "`k > 0` is False (`0 > 0`)"],
    ),
    case(
        "text as a condition",
        RING,
        {2: "p, add = len(chunks), 'False'", 9: "got = recv(left)\nif add:\n    got = got + chunks[(rank - k) % p]"}
        | {10: "    chunks[(rank - k) % p] = got\nreturn chunks"},
        ["any non-empty string counts as true", "from line 2"],
    ),
    case("array as a condition", RING, {9: "if recv(left):\n    pass"}, ["a whole array is used as a condition"]),
    case(
        "continue skips the counter",
        RING,
        {7: "k = 0\nwhile k < p - 1:", 9: "chunks[(rank - k) % p] = recv(left)\nif k == 0:\n    continue\nk += 1"},
        ["does not end", "`continue` on line 12 skips line 13"],
    ),
    case(
        "a key function is not the call's result",
        GATHER,
        {6: "order = [1, 0]\nsorted(order, key=lambda i: i)\nreturn np.concatenate([parts[i] for i in order])"},
        ["returns the arrays of ranks 1 and 0"],
    ),
    case(
        "an empty array is not forwarded",
        GATHER,
        {5: "if len(x):\n    x = parts[rank - k - 1] = sendrecv(x, right, left)", 2: "parts = [x[:0]] * p"},
        ["on line 5, `len(x)` is 0, which counts as false"],
    ),
    case(
        "each step starts from the initial weights",
        TRAIN,
        {2: "w = start = comm.broadcast(w)", 6: "w = start - learning_rate * grad"},
        ["starts from `start`, which nothing in the loop changes"],
    ),
    case(
        "inner loop reuses the counter",
        RING,
        {4: "k = 0\nwhile k < p - 1:"}
        | {6: "mine, got = chunks[rank - k - 1], recv(left)\nfor k in range(len(got)):\n    mine[k] += got[k]\nk += 1"},
        ["from the loop on line 8. The loop on line 5 uses the same name"],
    ),
    case(
        "~ for not",
        RING,
        {9: "got, done = recv(left), True\nif ~done:\n    got = got + chunks[rank - k]\nchunks[rank - k] = got"},
        ["`~done` is ~True = -2, which counts as true"],
    ),
    case(
        "rank as a moving index",
        RING,
        {5: "send(chunks[rank], (rank + 1) % p)", 6: "got = recv((rank - 1) % p)\nrank = (rank - 1) % p"},
        ["overwrites the parameter `rank`: it was 0, and is now 3"],
    ),
    case(
        "an element that no line sets",
        MEAN,
        {4: "mine = np.zeros(len(grad))\nmine[:-1] = grad[:-1] * count\ntotal = comm.allreduce(mine)"},
        ["rank 0 does not get the mean"],
    ),
    case(
        "a right divisor",
        MEAN,
        {6: "return total / n * comm.size"},
        ["divided by 2.5", "Line 6 returns `total / n * comm.size`"],
    ),
    case(
        "args without a comma",
        GATHER,
        {5: "threading.Thread(target=right.send_bytes, args=(x)).start()\nparts[k] = left.recv_bytes() if rank else x"},
        ["`parts[3]` is still None"],
    ),
    case(
        "sums returned in another order",
        RING,
        {7: "done = {right: chunks[right]}\nfor k in range(p - 1):", 8: "send(done[(rank + 1 - k) % p], right)"}
        | {9: "done[(rank - k) % p] = recv(left)", 10: "return list(done.values())"},
        ["what line 11 returns", "`done` is `{1: [2222, 2222], 0: [1111, 1111]"],
    ),
    case(
        "a mask for %", RING, {9: "at = (rank - k) & (p - 2)\nchunks[at] = recv(left)"}, ["`(rank - k) & (p - 2)`"], 9
    ),
    case(
        "adds and then stores",
        RING,
        {6: "got = recv(left)\nchunks[rank - k - 1] += got\nchunks[rank - k - 1] = got"},
        ["line 7 makes `chunks[3]` 1001, but line 8 also runs"],
    ),
    case(
        "slice from 1",
        MEAN,
        {6: "return total[1:6] / n"},
        ["shape (1,) instead of 2", "Line 6 returns `total[1:6] / n`"],
    ),
    case("lazy map", MEAN, {6: "map(abs, [total])\nreturn total"}, ["not divided by anything"]),
    case(
        "misspelt counter",
        RING,
        {7: "todo = 0\ntodos = p - 1\nfor k in range(todo):"},
        ["runs 0 times", "`todo` is 0, from line 7"],
    ),
    case(
        "a default that is not overridden",
        RING,
        {2: "p = len(chunks)\ndef put(c, x, adds=True):\n    if adds:\n        x = x + chunks[c]\n    chunks[c] = x"}
        | {6: "put(rank - k - 1, recv(left))", 9: "put(rank - k, recv(left))"},
        ["`adds` is True, its default, because line 13 does not pass it"],
    ),
    case("elements rotated", GATHER, {6: "return np.roll(np.concatenate(parts), 1)"}, ["some arrays cut apart"]),
    case("tuple as an index", RING, {9: "at = (rank - k) % p,\nchunks[at] = recv(left)"}, ["`at` a tuple"], 9),
    case("=-", TRAIN, {6: "w =- learning_rate * grad"}, ["`=-` is `=` followed by a sign"], 6),
    case("1 // n", MEAN, {6: "return total * (1 // comm.size)"}, ["1 // 2 = 0"], 6),
    case("wrong divisor", MEAN, {5: "n = total[0]"}, ["divided by 26, and not by their number, 5", "line 5"]),
    case(
        "gradient is not reset",
        TRAIN,
        {2: "grad = np.zeros(len(w))", 5: "grad += weighted_mean(comm, gradient(w, shard), len(shard))"},
        ["from line 5, where `grad += ", "starts from"],
    ),
    case(
        "integer inbox",
        RING,
        {9: "box = np.full(len(chunks[rank - k]), 0)\nbox[...] = recv(left)\nchunks[rank - k] = box"},
        ["on line 10", "array of integers: `box`, made on line 9", "8 elements"],
    ),
    case(
        "unfilled buffer",
        RING,
        {2: "p = len(chunks)\nchunks = [np.zeros(c.shape) for c in chunks]"},
        ["values of `chunks` never reach the result", "line 3 allocates"],
    ),
    case(
        "an old chunk that is no copy",
        RING,
        {6: "c = (rank - k - 1) % p\nmine = chunks[c]\nchunks[c] = recv(left)\nchunks[c] += mine"},
        ["`mine`, from line 7, is not a copy: line 8 changes it too"],
    ),
    case(
        "a print waits for a message",
        RING,
        {9: "chunks[rank - k] = recv(left)\nprint(recv(left))"},
        ["the `print` on line 10 takes a message"],
        10,
    ),
    case("== for a number", BUCKETS, {6: "total == 0"}, ["line 6 only compares, so `total` is not changed"]),
    case(
        "a running sum that its owner does not keep",
        RING,
        {
            2: "p, acc = len(chunks), chunks[rank]",
            5: "send(acc, right)",
            6: "acc = recv(left) + chunks[rank - k - 1]",
            8: "send(acc, right)",
            9: "chunks[rank - k] = acc = recv(left)",
        },
        ["the messages are those of a correct ring"],
    ),
    case(
        "an expected exception",
        RING,
        ADDS_TWICE | {2: "p = len(chunks)\ntry:\n    p = {}[0]\nexcept KeyError:\n    pass"},
        ["line 13 adds"],
        13,
    ),
    case("two slips", RING, ADDS_TWICE | {7: "for k in range(p):"}, ["Line 6 adds 3 times and line 9 adds 4 times"]),
    case("index with :=", RING, {8: "send(chunks[(out := (rank - k) % p)], right)"}, ["(0 - 0) % 4 = 0"], 8),
    case(
        "running index that stops",
        RING,
        {2: "p, c = len(chunks), rank", 5: "send(chunks[c], right)", 6: "c = (rank - 1) % p\nchunks[c] += recv(left)"}
        | {8: "send(chunks[c], right)", 9: "c = (c - 1) % p\nchunks[c] = recv(left)"},
        ["in round 1", "`c` comes from line 6"],
    ),
    case(
        "odd ranks receive first",
        RING,
        {
            8: "if rank % 2 == 0:\n    send(chunks[(rank + 1 - k) % p], right)",
            9: "chunks[(rank - k) % p] = recv(left)\nif rank % 2:\n    send(chunks[(rank - k) % p], right)",
        },
        ["in round 3, line 12 sends `chunks[1]`"],
        12,
    ),
    case("a valid negative index", RING, ADDS_TWICE | {5: "send(chunks[rank - k % p], right)"}, ["line 9 adds"], 9),
    case(
        "a long comprehension",
        RING,
        ADDS_TWICE | {2: "p = len([k for k in range(1000) if k < len(chunks)])"},
        ["line 9 adds"],
        9,
    ),
    case(
        "a bound from another line",
        RING,
        {2: "p, n = len(chunks), len(chunks) - 2", 4: "for k in range(n):"},
        ["`n` comes from line 2"],
    ),
    case(
        "all-gather after the return", RING, {7: "return chunks\nfor k in range(p - 1):"}, ["line 8 is never reached"]
    ),
    case("unused learning rate", TRAIN, {6: "w - learning_rate * grad"}, ["line 6 discards the result"]),
]
