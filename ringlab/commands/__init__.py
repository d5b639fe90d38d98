"""The command line: a module or package for each `ringlab` command.

A command may import any other part of ringlab. Only `ringlab/__main__.py`, which lists them, imports from here.
"""
