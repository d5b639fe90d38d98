"""For PYTHONSTARTUP on a hub: run `_kernel.py` in each kernel, and leave no name in the learner's namespace."""


def _start() -> None:
    import runpy
    import sys
    from pathlib import Path

    if __name__ == "__main__" and "ipykernel" in sys.modules:
        runpy.run_path(str(Path(__file__).parents[1] / "_kernel.py"), run_name="__kernel__")


_start()
del _start
