"""`rl.check`: is this all-reduce right, and if not, where does it go wrong first?

    checking.py            the entry point: a dry run with markers, and then runs on real processes
    observed_steps.py      the dry run as steps: what each message carried, and what each chunk held
    diagnosis.py           its first `Finding`, from wrong_chunks.py, ring_mistakes.py or unfinished_runs.py
    numeric_runs.py        the runs with numbers
    unfinished_requests.py homework with the right results: does it wait for its non-blocking calls?
    efficiency.py          messages, bytes and rounds, which are counted and never timed
    failing_case.py        the failing case again, recorded by `feedback`; wrong_steps.py finds the line
    verdict.py             what a learner gets back, worded by verdict_text.py and hint_texts.py
    compressors.py         the check of a pair of compress and decompress
    experiments.py         the check of an experiment for one of experiment_claims.py

A learner's code runs on the ranks only, never in the kernel.
"""
