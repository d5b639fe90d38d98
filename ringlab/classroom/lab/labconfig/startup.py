"""For PYTHONSTARTUP on a hub: run `_kernel.py` in each kernel. It imports by call, so the learner gets no names."""

if __name__ == "__main__" and "ipykernel" in __import__("sys").modules:
    __import__("runpy").run_path(
        str(__import__("pathlib").Path(__file__).parents[1] / "_kernel.py"), run_name="__kernel__"
    )
