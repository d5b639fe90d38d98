"""The judge: `rl.check` says whether your all-reduce is right, and if not, where it goes wrong first.

    runs.tracer   runs the learner's code on marks, in a rank process: who sent whose gradient to whom, until when
    seen.py       that observation as steps: what each message carried, what each chunk held before and after
    faults.py     what is wrong at the end, and the first step that made it so
    ringlike.py   the same in the words of the ring, when the code sends round a ring
    endings.py    code that did not get to its end: blocked, raised, left early, returned something else
    data.py       the learner's code on real processes, with numbers that tell whose they are
    _requests.py  homework with the right results: does it wait for its non-blocking calls
    _top_level.py  how much of a student's file is executed
    _needs.py     what a function needs from the rest of its file
    pairs.py      a way to compress: its two functions, on ranks that keep what was not sent
    experiments.py  an experiment for a claim: can it refute one that is wrong
    grades.py     messages, bytes, rounds, ports: counted, never timed
    words.py      the hints: what is wrong with it, how to fix it
    _result_only.py  findings that blame no step, because ringlab's own algorithm sent the messages
    _borrowing.py    which parts of ringlab an answer may use, for the lesson's check and for the grader
    _explanation.py  the failing case again, recorded by `_feedback`, and told with the help of _events.py,
                  _wrong_steps.py, _round_counts.py, _ring_indices.py and _ring_messages.py
    verdict.py    what a learner gets back
    status.py     its banner in a notebook, and the replay of what went wrong
    hinting.py    its hints, one at a time
    checking.py   `check`: first the marks, then real processes

Learner code runs on the ranks only, never in the kernel.
"""
