"""Sphinx extensions, templates and scripts of the built manual."""
