"""Named networks: published numbers of machines that nobody in class has to own.

All are models. Bandwidths are nominal line rates in one direction, taken from the document named; a library reaches
less. `NOMINAL` gives a cluster's links the ideal latency of a microsecond, as textbooks do. `LINKS` is the menu of
`rl.curves` and of the explorer, and has the latencies that NCCL expects (`src/graph/tuning.cc`), which are higher.
"""

import re
from typing import Any

RATE = re.compile(
    r"(\d{1,6}(?:\.\d{1,6})?) ?(?:(?P<bytes>[MGT]i?)B(?:/s|ps)"
    r"|(?i:(?P<bits>[MGT])(?:E|bE|bps|b/s|bit|bit/s)?)|([MGT])b)"
)
PREFIXES = {"M": 1e6, "G": 1e9, "T": 1e12, "P": 1e15, "Mi": 2**20, "Gi": 2**30, "Ti": 2**40}
INFINIBAND = {"FDR": "56G", "EDR": "100G", "HDR": "200G", "NDR": "400G", "XDR": "800G"}
INFINIBAND |= {"HDR100": "100G", "HDR200": "200G", "NDR200": "200G", "NDR400": "400G"}

NOMINAL: dict[str, dict[str, Any]] = {  # name -> fields of the `Network`; `network.PRESETS` has the networks themselves
    "10 GbE": {
        "alpha": 1e-6,
        "beta": 1 / 1.25e9,
        "source": "10 Gbit/s each way: IEEE 802.3ae (2002). alpha: a round 1 us.",
    },
    "100G": {
        "alpha": 1e-6,
        "beta": 1 / 12.5e9,
        "source": "100 Gbit/s each way: IEEE 802.3ba (2010). alpha: a round 1 us.",
    },
    "400G": {
        "alpha": 1e-6,
        "beta": 1 / 50e9,
        "source": "400 Gbit/s each way: IEEE 802.3bs (2017). alpha: a round 1 us.",
    },
    "NVLink": {
        "alpha": 1e-6,
        "beta": 1 / 450e9,
        "source": "NVLink 4 of an H100: NVIDIA states 900 GB/s in both directions together, so 450 GB/s each way. "
        "alpha: a round 1 us.",
    },
    "home upload": {
        "alpha": 0.02,
        "beta": 1 / 2.5e6,
        "source": "20 Mbit/s up: what the US regulator calls broadband since 2024 (FCC, 2024 Section 706 Report: 100 "
        "down, 20 up). alpha: a round 20 ms across a country. Homes are often behind NAT: add .behind_nat(rank, ...).",
    },
    "hospital site": {
        "alpha": 0.02,
        "beta": 1 / 12.5e6,
        "source": "100 Mbit/s: what the US National Broadband Plan of 2010 asks for a hospital (exhibit 10-C; FCC, OBI "
        "Technical Paper 5). alpha: a round 20 ms across a country. Its firewall lets calls out and none in: add "
        ".behind_nat(rank, ...).",
    },
}

_BEKMAN = "Nominal bandwidth quoted from Bekman, Machine Learning Engineering"
_NCCL = "latency from NCCL 2.30's tuning.cc"  # its estimate of one ring step with the Simple protocol
LINKS = {  # name -> (seconds per message, bytes per second, source)
    "NVLink 4 (H100)": (3.4e-6, 450e9, f"{_BEKMAN}; {_NCCL}."),
    "PCIe 5 x16": (5.7e-6, 63e9, f"{_BEKMAN}; {_NCCL}."),
    "InfiniBand NDR": (14e-6, 50e9, f"{_BEKMAN}; {_NCCL}."),
    "TPU v5e link": (1e-6, 45e9, "Both quoted from Austin et al., How to Scale Your Model (one direction)."),
    "10 Gbit/s Ethernet": (50e-6, 1.25e9, "The nominal bandwidth; the latency, with TCP, is assumed."),
    "Home upload": (20e-3, 2.5e6, "Both assumed: 20 Mbit/s, and 20 ms across a country."),
}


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
