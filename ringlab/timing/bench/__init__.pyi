from .rows import Contender as Contender
from .rows import Row as Row
from .rows import Table as Table
from .rows import compare as compare
from .rows import parse_size as parse_size
