"""`rl.explore`: one setting of an all-reduce, and its steps, time and drift.

_arguments, _controls -> _setting -> _gradients, _runs -> _cost, _drift -> _answers, _notes, _figures, _code -> panel
"""
