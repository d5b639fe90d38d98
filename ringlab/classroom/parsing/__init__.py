"""Read and rewrite the code in notebooks, cells and Python files. Nothing here executes it."""
