"""Read notebooks, cells and Python files into statements and their dependencies. Nothing here executes them."""
