"""Run an all-reduce written for torch.distributed or mpi4py as a ringlab algorithm. See docs/checking-files.md.

adapter -> the student's function -> torch_api or mpi_api -> mailbox -> ringlab's send and recv

On simulated ranks, `watched` extends the mailbox: it records the order of calls, in which `rendezvous` looks for a
deadlock, or for a send that is given up too early. `dry_run` also finds the array that holds the partial sums.

After a pass, `confirmation` starts ranks on the real library, each of which runs `real_rank`.
"""
