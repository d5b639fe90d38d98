"""GPU names, link speeds and token counts, as people write them."""

import re
from typing import Any

from ...verdicts import given
from ..scaling import CHIPS, Chip, chip_of

NVLINK = {"V100": "150 GB/s", "A100": "300 GB/s", "A100-40GB": "300 GB/s", "B200": "900 GB/s"}  # in each direction
# As printed by nvidia-smi. PCIe and NVL cards are left out, because their rates and links differ.
GPU = re.compile(r"(?:NVIDIA|TESLA|HGX|DGX)*([VAHB][12]00)(?:SXM[2-6]??)?(?:([1-9]\d|1\d\d)GB?)?(?:HBM\dE?|SXM\d?)?")
DATA_SHEET = re.compile(r"(\d{1,6}(?:\.\d{1,6})?) ?([TP])FLOP(?:/?S)?(?:[, ] ?(\d{1,4}(?:\.\d)?) ?GB)?", re.IGNORECASE)
OTHER_GPU = 'or its bf16 rate and memory, as in "362 TFLOPS, 48 GB"'
RATE = re.compile(
    r"(\d{1,6}(?:\.\d{1,6})?) ?(?:(?P<bytes>[MGT]i?)B(?:/s|ps)"
    r"|(?i:(?P<bits>[MGT])(?:E|bE|bps|b/s|bit|bit/s)?)|([MGT])b)"
)
PREFIXES = {"M": 1e6, "G": 1e9, "T": 1e12, "P": 1e15, "Mi": 2**20, "Gi": 2**30, "Ti": 2**40}
INFINIBAND = {"FDR": "56G", "EDR": "100G", "HDR": "200G", "NDR": "400G", "XDR": "800G"}
INFINIBAND |= {"HDR100": "100G", "HDR200": "200G", "NDR200": "200G", "NDR400": "400G"}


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
        given.choice("chip", chip, CHIPS, f"use one of {', '.join(CHIPS)}, {OTHER_GPU}")
    device = chip_of(chip)
    nvlink = next((speed for name, speed in NVLINK.items() if CHIPS[name] is device), "NVLink")
    return device._replace(memory=1e9 * int(memory)) if memory else device, nvlink


def bytes_per_second(text: str) -> float | None:
    """Read a link speed. Only a capital B means bytes.

    >>> [bytes_per_second(text) for text in ("200G", "25 GB/s", "HDR", "25GB")]
    [25000000000.0, 25000000000.0, 25000000000.0, None]
    """
    if not (found := RATE.fullmatch(INFINIBAND.get(text.strip().upper(), text.strip()))):
        return None
    if found["bytes"]:
        return float(found[1]) * PREFIXES[found["bytes"]]
    return float(found[1]) * PREFIXES[(found["bits"] or found[4]).upper()] / 8


def token_count(name: str, value: Any) -> int | None:
    """Read a number of tokens, such as 4096, 1e4 or "128k". As is usual for context lengths, k is 1,024."""
    if isinstance(value, str) and (found := re.fullmatch(r"([0-9]{1,12}) ?([KM]?)", value.strip().upper())):
        value = int(found[1]) * {"": 1, "K": 2**10, "M": 2**20}[found[2]]
    elif isinstance(value, float) and value.is_integer():
        value = int(value)
    return None if value is None else int(given.whole(name, value, 1, 10**12))
