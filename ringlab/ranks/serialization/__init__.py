"""Sending a user's functions, arguments and modules to the ranks."""
