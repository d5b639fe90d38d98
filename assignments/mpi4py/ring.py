"""Ring all-reduce with mpi4py. The task is in statement.md. Run this file with: mpiexec -n 4 python ring.py"""

import numpy as np
from mpi4py import MPI


def ring_allreduce(x: np.ndarray, comm: MPI.Intracomm) -> np.ndarray:
    """Return a new array with the element-wise sum of `x` over all ranks of `comm`."""
    raise NotImplementedError


def main() -> None:
    comm = MPI.COMM_WORLD
    for n in (10**2, 10**3, 10**4, 10**5, 10**6):
        x = np.random.default_rng(comm.Get_rank()).random(n)
        expected = np.empty_like(x)
        comm.Allreduce(x, expected)
        np.testing.assert_allclose(ring_allreduce(x, comm), expected)
        # Time both here. Start each measurement with comm.Barrier(), and read the clock with MPI.Wtime().
    # On rank 0, save the times in a CSV file, and plot them.


if __name__ == "__main__":
    main()
