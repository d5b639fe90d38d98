"""`rl.run`: from inputs to results.

    run.py, real.py, warm.py        one all-reduce, its call on real ranks, and the ranks kept warm for it
    arguments.py, spec.py           what callers ask for, checked before anything starts
    simulate.py, sandbox.py         the same on virtual ranks, and where that may happen
    virtual_backend.py              the simulator as a transport
    marks.py, tracer.py, probe.py   the dry run, which finds whose numbers each message holds
    recording.py, post_mortem.py              the trace of a run, also of one that failed
    _holdings.py, _recorded.py                whose gradients, and which values, each rank held after each event
    reference.py, postconditions.py           is it right?

How ranks live is the business of `ranks`; what a run looks like, that of `views`.
"""
