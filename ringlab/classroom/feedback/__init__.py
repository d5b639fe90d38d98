"""Show a student what their own code did. `rl.check` and every exercise share this, through `explain.py`.

A check decides its verdict first. Only then is the failing case repeated on simulated ranks:

    record    recorder.py, statement_starts.py   on a worker: each statement, its variables and its calls
              rerun.py, execution.py             start that run, and join its record with the source
    locate    symptoms.py, waits.py, errors.py   the wrong value: a result, a message, a wait or an exception
    explain   dataflow.py                        the steps that feed it
              causes.py, operators.py            what those steps prove
    show      phrases.py, operand_errors.py      single facts as sentences
              example.py, table.py, report.py    the case to work by hand, the code with its values, text and HTML
"""
