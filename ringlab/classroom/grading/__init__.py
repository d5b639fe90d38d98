"""Grade an LMS download, and write grades that can be uploaded. The manual is docs/grading.md.

    teacher's process           worker process, one per core        locked ranks
    -----------------           ----------------------------        ------------
    files, identity, roster
    batch ------- path -------> editions, allowlist
                                versions ------ statements -------> replay
                                         <-- serialized answers ---
                                checks ----- the same bytes ------> answer
    gradebook <---- marks ----- worker <------ plain data --------- transfer
    decisions, tables, upload
    feedback_folder

`lessons/exercise_finder.py` finds the exercises in the masters, and `assignment` says which of them count. Students'
code runs only in the third column, under `lockdown`. The other two parse text and read plain data.
"""
