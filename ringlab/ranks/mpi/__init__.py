"""Ranks that an MPI launcher starts, on this machine or on others."""
