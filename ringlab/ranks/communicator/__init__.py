"""The `comm` object that a program receives, and the dtype rules of reductions."""
