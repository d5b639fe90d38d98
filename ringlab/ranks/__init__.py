"""The processes that run a program. docs/architecture.md has the diagram; what they compute is decided in `runs`.

launching/          starts and ends worker processes
process_group.py    connects workers as ranks; mpi/ implements the same interface (interfaces.py) for an MPI job
pool.py, team.py    the two failure policies: replace all ranks, or keep the survivors
supervision/        follows one call to its result or its error
serialization/      sends functions and modules to the ranks
worker/             the code inside a rank
communicator/       the `comm` that a program receives
"""
