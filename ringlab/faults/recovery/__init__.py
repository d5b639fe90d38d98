"""What goes on when a rank dies, and what it costs.

    checkpoints.py   one file that holds a whole state, old or new, never a mixture
    policy.py        reform, spare or restart: calls on a team of ranks that survives its members
    containment.py   a hierarchical all-reduce that repairs only the group in which a rank died

`rl.training.train(on_failure=...)` uses these. Who is in the ring is decided by `programs.team` alone.
"""
