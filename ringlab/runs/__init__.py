"""`rl.run`: from inputs to results.

    run.py, real.py, warm.py        one all-reduce, its call on real ranks, and the ranks kept warm for it
    arguments.py, spec.py           what callers ask for, checked before anything starts
    simulate.py, sandbox.py         the same on virtual ranks, and where that may happen
    virtual_backend.py              the simulator as a transport
    marks.py, tracer.py, probe.py   the dry run, which finds whose numbers each message holds
    recording.py, post_mortem.py              the trace of a run, also of one that failed
    _holdings.py, _recorded.py                whose gradients, and which values, each rank held after each event
    _ring_trace.py                            the trace of a large simulated ring, whose events are built on demand
    reference.py, _dry_run.py, _assess.py     is it right? From the numbers, from the dry run, and the decision
    _collectives.py, postconditions.py        the same for the other collectives
    compressed.py, _error.py                  whether compressed replicas agree; the typical error
    _summary.py, _wording.py, _precision.py   the words for it

How ranks live is the business of `ranks`; what a run looks like, that of `views`.
"""
