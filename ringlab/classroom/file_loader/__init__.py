"""Load one function from a student's `.py` file, without running the rest of the program or changing any file."""
