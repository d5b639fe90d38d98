"""The objects that `_api.pyi` describes. Only stubtest imports this file; editors follow it to the docstrings."""

from .classroom.checker.checking import check as check
from .classroom.notebook_api.predictions import predict as predict
from .programs.launch import launch as launch
from .runs.result import Run as Run
from .runs.run import run as run
from .timing.comparison import compare as compare
from .timing.curves import curves as curves
from .timing.measuring import measure as measure
from .trace.trace import Trace as Trace
from .trace.trace import load as load
from .views.player.live import live as live
from .views.player.player import show as show
