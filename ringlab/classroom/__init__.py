"""The course's software: exercises and their checks, predictions, the lab, and the tools for teachers.

Each package imports only from the layers below it, which docs/architecture.md lists. The lessons themselves are in
`notebooks/`.
"""
