"""`ringlab export`: lessons as web pages that play without a kernel and without a network, or as notebooks for Colab.

pages.py         a page, and the site: all lessons, an index, the guides beside the lessons
cells.py         nbconvert with our template: a notebook's cells as HTML
formulas.py      macros, equation numbers and references
instructions.py  what a lesson asks of its reader, adapted to a page without a kernel
recording.py     the kill panel as a recording of a real run
explorer.py      the explorer as its guided questions, with all their answers stored
questions.py     which cell asks, which one answers: a page holds the answer back until somebody has guessed
strangers.py     notebooks that are not ours: what may not go on a page
colab.py         the Colab edition
addresses.py     the teacher's repository or wheel, as pip and Colab need its address
writing.py       files that a later export replaces only if nobody has edited them
*.j2             the templates; looks and scripts are in `ringlab/views/page`
"""
