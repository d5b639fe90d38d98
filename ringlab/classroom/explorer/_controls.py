"""The explorer's bar of controls, one for each field of a setting."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import Any

import ipywidgets

from ...views.scenes.units import size_text, time_text
from ...wires.network import NAMED, PRESETS, ROUNDS, Network
from ...wires.presets import LINKS, bytes_per_second
from ._setting import GPT2, KILLED_RANK, LATE_RANK, SLOW_LINK, Algorithm, Fault, Setting
from ._sums import SUMS

RANKS = (2, 3, 4, 5, 6, 7, 8, 12, 16, 32, 64, 128, 256, 512, 1024)
FORMATS = ("fp32", "fp16", "bf16", "fp8")
MODELS = {
    25 * 2**20 // 4: "25 MiB in fp32",
    25_557_032: "ResNet-50",
    GPT2: "GPT-2",
    340_000_000: "BERT-large",
    1_557_611_200: "GPT-2 XL",
    7_000_000_000: "Llama 2 7B",
    70_000_000_000: "Llama 2 70B",
}
SIZES = (1024, *(10**power for power in range(4, 8)), *MODELS)
NETWORKS = tuple(map(Network.preset, ("NVLink", "400G", "100G", "10 GbE", *LINKS, "hospital site")))
IDEAL_LATENCY = 1e-6  # of the presets for clusters, and of a speed such as "200G"
FAULT_LABELS = {Fault(): "none", SLOW_LINK: "one slow link", LATE_RANK: "one late rank", KILLED_RANK: "one killed rank"}
OTHER_MENU = {"algorithm": "beside", "beside": "algorithm"}


def size_label(size: int) -> str:
    """A number of parameters, with the model that has so many.

    >>> size_label(1000), size_label(GPT2)
    ('1,000', '124 million · GPT-2')
    """
    count = f"{size:,}"
    for word, unit in (("million", 1e6), ("billion", 1e9), ("trillion", 1e12)):
        if size >= unit:
            count = f"{float(f'{size / unit:.3g}'):g} {word}"
    if size in MODELS:
        return f"{count} · {MODELS[size]}"
    return count


def network_label(network: Network) -> str:
    """A network's name, latency and bandwidth. A narrow menu cuts off the end, and half of "14 µs" would mislead.

    >>> network_label(Network.preset("400G")), network_label(Network.preset("InfiniBand NDR"))
    ('ideal 400G · 1 µs, 50 GB/s', 'InfiniBand NDR · 14 µs, 50 GB/s')
    """
    if network == ROUNDS:
        return "none: count rounds"
    name = network.name
    if not name:
        name = "yours"
    elif network.alpha == IDEAL_LATENCY and (network in PRESETS.values() or bytes_per_second(name)):
        name = f"ideal {name}"
    elif network not in NAMED.values():
        name = f"your {name}"
    rate = f"{size_text(1 / float(network.beta))}/s" if network.beta else "unlimited"
    return f"{name} · {time_text(float(network.alpha))}, {rate}"


def _options(values: Iterable[Any], label: Callable[[Any], str]) -> list[tuple[str, Any]]:
    """A menu without repeated values. ipywidgets also needs the labels to differ."""
    options: dict[str, Any] = {}
    for value in dict.fromkeys(values):
        words = label(value)
        if words in options:
            words += " (2)"
        options[words] = value
    return list(options.items())


class Controls:
    """The widgets, by field, and their `bar`. Each also offers the value that the explorer was opened with."""

    def __init__(self, first: Setting, on_change: Callable[[str], None]) -> None:
        self._on_change, self._silent = on_change, False
        algorithms = _options([*map(Algorithm, SUMS), first.algorithm, first.beside], lambda one: one.menu_label)
        faults = _options([*FAULT_LABELS, first.fault], lambda fault: FAULT_LABELS.get(fault, str(fault)))
        menu = ipywidgets.Dropdown
        kinds = {
            "algorithm": (menu, "Algorithm", algorithms),
            "beside": (menu, "vs", algorithms),
            "ranks": (ipywidgets.SelectionSlider, "Ranks", _options(sorted([*RANKS, first.ranks]), str)),
            "dtype": (ipywidgets.ToggleButtons, "Format", _options([*FORMATS, first.dtype], str)),
            "size": (menu, "Parameters", _options(sorted([*SIZES, first.size]), size_label)),
            "network": (menu, "Network", _options([*NETWORKS, first.network], network_label)),
            "fault": (menu, "Fault", faults),
        }
        self.widgets: dict[str, Any] = {}
        for field, (kind, description, options) in kinds.items():
            widget = kind(options=options, value=getattr(first, field), description=description)
            widget.observe(lambda change, field=field: self._changed(field, change.old), "value")
            self.widgets[field] = widget.add_class(f"ringlab-{field}")
        algorithm, beside, *others = self.widgets.values()
        self.bar = ipywidgets.Box([ipywidgets.Box([algorithm, beside]), *others]).add_class("ringlab-controls")

    def _changed(self, field: str, old: object) -> None:
        if self._silent:
            return
        setting = self.read()
        if field in OTHER_MENU and setting.algorithm == setting.beside:
            self.write(setting.but(**{OTHER_MENU[field]: old}))  # swap the two, so that a comparison remains
        self._on_change(field)

    def read(self) -> Setting:
        """The setting that the controls show."""
        return Setting(**{field: widget.value for field, widget in self.widgets.items()})

    def write(self, setting: Setting) -> None:
        """Move all controls without reporting a change."""
        self._silent = True
        try:
            for field, widget in self.widgets.items():
                widget.value = getattr(setting, field)
        finally:
            self._silent = False
