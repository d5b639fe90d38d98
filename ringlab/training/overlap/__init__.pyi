from .one_step import Computes as Computes
from .one_step import Step as Step
from .one_step import Waits as Waits
from .one_step import compare as compare
from .one_step import step as step
from .step_logs import gantt as gantt
