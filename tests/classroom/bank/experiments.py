"""Lesson 16's experiments: each as a learner finds it, and with its flaw mended."""

SOURCES = {
    "root": """\
def root():
    star = rl.run("star", ranks=2, wire="virtual")
    return (star.sent[0] + star.received[0]) / 64        # a buffer has 64 bytes""",
    "opening": """\
def opening():
    trace = rl.run("ring", wire="virtual").trace
    sends = [e for e in trace.events if e.kind == "send" and e.round == 4]
    return sum(trace.owner(e.chunks[0]) == e.rank for e in sends)""",
    "messages": """\
def messages():
    run = rl.run("ring", ranks=16, size=16, wire="virtual")
    return sum(run.messages)""",
    "bounded": """\
def bounded():
    curve = rl.numerics.saved_drift().curve("tree", "fp32")
    few, many = (row.rms for row in curve if row.p in (64, 1024))
    return round(many / few)""",
    "hidden": """\
def hidden():
    links = dict(ranks=8, alpha=1e-6, beta=1 / 50e9)
    step = rl.buckets.timeline([25e6] * 40, backward=0.1, **links)
    return sum(bucket.start > step.backward for bucket in step.buckets)""",
    "touched": """\
def touched():
    held = rl.run("hierarchical", ranks=8, wire="virtual").trace.holds(2)    # round 2
    return sum(any(5 in terms for terms in chunks) for chunks in held) - 1""",
    "sparse": """\
def sparse():
    return round(rl.compression.saving(0.001, 2))    # the share that is sent, and ranks""",
    "repeat": """\
def repeat():
    x = [row.astype(np.float32) for row in rl.numerics.normals(0, (4, 16))]
    names = ["ring", "doubling"] * 5
    results = [rl.run(name, x, wire="virtual").outputs[0] for name in names]
    return rl.numerics.count_replicas(results)""",
}
MENDED = {  # name of the claim -> the flaw, and what to write instead
    "root": ("ranks=2", "ranks=8"),
    "opening": ("e.round == 4", "e.round == 3"),
    "messages": ("sum(run.messages)", "run.messages[0]"),
    "bounded": ('"tree"', '"ring"'),
    "hidden": ("bucket.start", "bucket.end"),
    "touched": ("holds(2)", "holds(7)"),
    "sparse": ("0.001, 2", "0.001, 64"),
    "repeat": ('["ring", "doubling"] * 5', '["ring"] * 10'),
}


def source(name, mended=False):
    """The text of one experiment."""
    text = SOURCES[name]
    flaw, cure = MENDED[name]
    assert text.count(flaw) == 1
    return text.replace(flaw, cure) if mended else text
