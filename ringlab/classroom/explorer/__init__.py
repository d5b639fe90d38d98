"""`rl.explore`: one setting of an all-reduce, and its steps, time and drift.

_controls -> _setting -> _cost, _drift, _runs -> _answers (words), _figures, _code -> panel
"""
