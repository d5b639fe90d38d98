"""The look of the course: its typeface, its greys, and a colour for each algorithm, number format and phase of a step.

Every colour has a contrast of at least 3 to 1 with white and with JupyterLab's dark page, so one value serves lines
and marks in both themes. Colours that share a figure stay apart under protanopia and deuteranopia. There are too few
such colours for every name, so the three families reuse them, and a figure never relies on colour alone.

The style sheets take their colours from here: run `npm run build` after a change.
"""

BLUE, ORANGE, GREEN, PURPLE, BROWN = "#3d8bf2", "#d97c00", "#1aa584", "#a23db8", "#8a5f2b"
ROSE, CYAN, OLIVE, GREY = "#c0245c", "#2b9fc9", "#6b7d0c", "#787880"

ALGORITHMS = {
    "ring": GREEN,
    "tree": PURPLE,
    "star": BROWN,
    "pass_around": OLIVE,
    "doubling": BLUE,
    "halving": ORANGE,
    "rabenseifner": ORANGE,  # halving, for any number of ranks
    "torus": ROSE,
    "direct": CYAN,
}
FORMATS = {"fp64": GREY, "fp32": BLUE, "fp16": ORANGE, "bf16": ROSE, "fp8_e4m3": CYAN, "fp8_e5m2": OLIVE}
PHASES = {
    "latency": BLUE,
    "transfer": ORANGE,
    "forward": BROWN,
    "backward": GREEN,
    "optimizer": GREY,
    "all_reduce": PURPLE,
    "reduce_scatter": ORANGE,
    "all_gather": BLUE,
    "broadcast": ROSE,
    "send": ORANGE,  # a send is a transfer
}
RANKS = ("#5b9bea", "#f7b733", "#38b28a", "#dcbcfb", "#e87fb4", "#9fe0f4", "#c48f5c", "#dfe766")  # behind dark text
PASSED, FAILED = "#23914b", "#dc3d43"

FONT = "system-ui, 'Segoe UI', Helvetica, Arial, sans-serif"
TITLE_SIZE, TITLE_WEIGHT = 15, 600  # direct labels have the same weight
NEUTRALS = {"ink": "#1b1b1f", "soft": "#5a5a62", "line": "#9a9aa4", "faint": "#e4e4e9", "paper": "#ffffff"}

_NAMED = ALGORITHMS | FORMATS | PHASES | {"zero_1": ORANGE, "zero_2": GREEN, "zero_3": ROSE, "uncompressed": GREY}
_SYNONYMS = {
    "float64": "fp64",
    "float32": "fp32",
    "float16": "fp16",
    "bfloat16": "bf16",
    "float8_e4m3fn": "fp8_e4m3",
    "fp8": "fp8_e4m3",
    "e4m3": "fp8_e4m3",
    "e5m2": "fp8_e5m2",
    "float8_e5m2": "fp8_e5m2",
    "allreduce": "all_reduce",
    "exchange": "send",
    "local_steps": "backward",
    "bandwidth_term": "transfer",
    "allgather": "all_gather",
    "recursive_doubling": "doubling",
    "binomial_tree": "tree",
}


def colour_of(name: str) -> str | None:
    """Return the colour of an algorithm, format or phase in any usual spelling, or None for another name.

    >>> colour_of("ring_allreduce") == colour_of("Ring") == GREEN, colour_of("float16") == ORANGE, colour_of("loss")
    (True, True, None)
    """
    key = "_".join(name.lower().replace("-", " ").split()).removesuffix("_allreduce").removesuffix("_all_reduce")
    return _NAMED.get(_SYNONYMS.get(key, key))


def shade(colour: str) -> str:
    """Return the colour mixed with ink, for text on white.

    >>> shade("#ff1b1f")
    '#bb1b1f'
    """
    pairs = ((int(colour[at : at + 2], 16), int(NEUTRALS["ink"][at : at + 2], 16)) for at in (1, 3, 5))
    return "#" + "".join(f"{round(0.7 * hue + 0.3 * ink):02x}" for hue, ink in pairs)


def tint(colour: str, strength: float = 0.5) -> str:
    """Return the colour mixed with white, for a box that carries dark text. A strength of 1 is the colour itself.

    >>> tint("#0080ff", 0.5)
    '#80c0ff'
    """
    channels = (int(colour[at : at + 2], 16) for at in (1, 3, 5))
    return "#" + "".join(f"{round(255 + strength * (value - 255)):02x}" for value in channels)


# The variables of the style sheets, as (light theme, dark theme). tools/frontend/colours.js turns them into CSS.
_FIGURE = {
    "ink": (NEUTRALS["ink"], "#f0f0f3"),
    "soft": (NEUTRALS["soft"], "#b3b3bd"),
    "line": (NEUTRALS["line"], "#7a7a85"),
    "rule": ("#c4c4cc", "#5c5c66"),
    "faint": (NEUTRALS["faint"], "#34343b"),
    "band": ("#f1f2f5", "#26262c"),
    "paper": (NEUTRALS["paper"], "#131316"),
    "bad": (shade(FAILED), tint(FAILED, 0.65)),  # with enough contrast for text
}
_PLAYER = {
    "shade": ("#3f6fb5", "#5f93e0"),
    "full": ("#14284b", "#d9e7ff"),
    "mail": (PHASES["send"],) * 2,
    "twice": (shade(FAILED),) * 2,
    "on-twice": (NEUTRALS["paper"],) * 2,
    "on-rank": (NEUTRALS["ink"],) * 2,
} | {f"r{rank}": (colour, colour) for rank, colour in enumerate(RANKS)}
_BOOK = {
    "link": ("#1459a8", "#8fbdf7"),
    "good": (shade(PASSED), tint(PASSED, 0.65)),
    "border": (GREY, GREY),
    "mark": ("#ffe9a8", "#5c4a10"),
    "keyword": ("#0b6429", "#8ddba0"),
    "value": ("#0b5394", "#9fc9ff"),
    "text": ("#9a1d14", "#f5aea6"),
    "operator": ("#6d28a8", "#d5b3ff"),
}
_LIGHT, _DARK = ({name: pair[theme] for name, pair in (_FIGURE | _PLAYER).items()} for theme in (0, 1))
