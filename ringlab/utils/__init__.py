"""General utilities: argument checks, file access, units, and the limits of this machine.

Nothing here knows about all-reduces or lessons. It imports only the exceptions in `verdicts`.
"""
