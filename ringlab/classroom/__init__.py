"""What a learner is asked, and what becomes of the answer.

    predicting.py, claims.py    questions before the run, and before the course (answering.py: when answers are alike)
    judge/                      `rl.check`: is this all-reduce right, and if not, where does it go wrong first
    exercises/                  what else a learner writes, one file each
    _feedback/                  what a failed answer did, line by line: shared by judge/ and exercises/
    ledger.py, progress.py      what was predicted and solved, kept beside the notebooks; `rl.progress`
    poll/                       what a whole class guessed, before the answer: `rl.join_class`, `ringlab class`
    explorer/                   `rl.explore`: a panel of knobs
    audit/                      the ledger of claims, each with an experiment; `rl.audit`
    grading/                    `ringlab grade`: a class's notebooks, judged anew
    resetting.py                a lesson as it was at first (_originals.py: which one; _reset_calls.py: only once)
    notebook_history.py         the earlier versions of a notebook's text
    site/                       `ringlab export`: lessons as web pages that play offline
    lab/                        what JupyterLab gets from us: copies of the lessons, settings, the doctor

The lessons themselves are in `notebooks/`. No other room imports this one.
"""
