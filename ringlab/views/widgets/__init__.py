"""Buttons and sliders that talk with Python.

widget.py, hearing.js    what all widgets have in common
presence.py, presence.js the switch between a widget and its static copy
keeping.js               keys and clicks that stay in an output
guess.py, guess.js, questions.js    the buttons of `rl.predict`, the questions of `rl.claims`
stills.py                the same as plain HTML
killing.py, killing.js   a ring of living processes, each with a button that kills it
sliders.py, explorer.js  sliders over curves; the script of the explorer
frontend.py              which front end shows our outputs, and outputs that change
"""
