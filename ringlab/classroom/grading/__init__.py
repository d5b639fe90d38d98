"""`ringlab grade`: from an LMS download to grades that can be uploaded. The manual is docs/grading.md.

    teacher's process           judge process, one per core         locked ranks
    -----------------           ---------------------------         ------------
    files, identity, roster
    batch ------- path -------> submission, editions, honest
                                versions ------ statements -------> replay
                                         <-- serialized answers ---
                                checks ----- the same bytes ------> answer
    gradebook <---- marks ----- judge  <------ plain data --------- transfer
    decisions, tables

`asked` finds the exercises in the masters, and `assignment` says which of them count. Students' code runs only in the
third column, under `lockdown`. The other two parse text and read plain data.
"""
