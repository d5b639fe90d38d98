"""GPU names, link speeds and token counts, as people write them."""

import re
from typing import Any

from ...utils import validate
from ...wires.presets import PREFIXES
from ..scaling import CHIPS, Chip, chip_of

NVLINK = {"V100": "150 GB/s", "A100": "300 GB/s", "A100-40GB": "300 GB/s", "B200": "900 GB/s"}  # in each direction
# As printed by nvidia-smi. PCIe and NVL cards are left out, because their rates and links differ.
GPU = re.compile(r"(?:NVIDIA|TESLA|HGX|DGX)*([VAHB][12]00)(?:SXM[2-6]??)?(?:([1-9]\d|1\d\d)GB?)?(?:HBM\dE?|SXM\d?)?")
DATA_SHEET = re.compile(r"(\d{1,6}(?:\.\d{1,6})?) ?([TP])FLOP(?:/?S)?(?:[, ] ?(\d{1,4}(?:\.\d)?) ?GB)?", re.IGNORECASE)
OTHER_GPU = 'or its bf16 rate and memory, as in "362 TFLOPS, 48 GB"'


def chip_and_nvlink(chip: str | Chip) -> tuple[Chip, str]:
    """Return the chip, and the speed of the link within its host."""
    memory = None
    if isinstance(chip, str):
        name = re.sub(r"[ _-]", "", chip[:99].upper())
        if found := DATA_SHEET.fullmatch(chip.strip()):
            flops = float(found[1]) * PREFIXES[found[2].upper()]
            chip = Chip(flops, CHIPS["H100"].bandwidth, "as given", 1e9 * float(found[3]) if found[3] else None)
        elif found := GPU.fullmatch(name):
            chip, memory = found[1] if found[1] in CHIPS else chip, found[2]
        elif name in ("TPUV5P", "V5P"):
            chip = "TPU v5p"
    if isinstance(chip, str):
        validate.choice("chip", chip, CHIPS, f"use one of {', '.join(CHIPS)}, {OTHER_GPU}")
    device = chip_of(chip)
    nvlink = next((speed for name, speed in NVLINK.items() if CHIPS[name] is device), "NVLink")
    return device._replace(memory=1e9 * int(memory)) if memory else device, nvlink


def token_count(name: str, value: Any) -> int | None:
    """Read a number of tokens, such as 4096, 1e4 or "128k". As is usual for context lengths, k is 1,024."""
    if isinstance(value, str) and (found := re.fullmatch(r"([0-9]{1,12}) ?([KM]?)", value.strip().upper())):
        value = int(found[1]) * {"": 1, "K": 2**10, "M": 2**20}[found[2]]
    return None if value is None else int(validate.whole(name, value, 1, 10**12))
