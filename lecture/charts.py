"""The lecture's still figures. Each function draws ringlab's results on axes that fill the space under a title."""

from collections.abc import Callable

import numpy as np
from examples import NETWORK, RANKS, SIZE, rounding_error, seconds, slow_ring, sum_of_ones, terms, traffic, tree_wins
from matplotlib.axes import Axes
from matplotlib.patches import Rectangle
from numpy.typing import ArrayLike

import ringlab as rl
from ringlab.views.palette import ALGORITHMS, FAILED, FORMATS, GREY, PHASES, tint
from ringlab.views.player.still import COLOURS

INK = "#1b1b1f"
STYLE = {
    "figure.figsize": (12.2, 12.2 / 2.2),  # inches on the slide, so font sizes are points on the slide
    "figure.constrained_layout.use": True,
    "font.size": 20,
    "axes.spines.top": False,
    "axes.spines.right": False,
    "lines.linewidth": 4,
    "lines.markersize": 11,
}


def curve(axes: Axes, x: ArrayLike, y: ArrayLike, label: str, colour: str, style: str = "-") -> None:
    """Draw a curve with its label at its right end."""
    axes.plot(x, y, style, color=colour, clip_on=False)
    end = np.asarray(x)[-1], np.asarray(y)[-1]
    axes.annotate(label, end, (14, 0), textcoords="offset points", va="center", color=colour, weight="bold")


def canvas(axes: Axes, width: float) -> None:
    """Make the axes a blank sheet with y pointing down."""
    axes.set(xlim=(0, width), ylim=(width / 2.2, 0))
    axes.axis("off")


def write(axes: Axes, x: float, y: float, text: str, size: int = 20, colour: str = INK) -> None:
    axes.text(x, y, text, ha="center", va="center", size=size, color=colour)


def box(axes: Axes, x: float, y: float, width: float, height: float, text: str, colour: str) -> None:
    axes.add_patch(Rectangle((x - width / 2, y - height / 2), width, height, facecolor=colour, ec="white", lw=2))
    write(axes, x, y, text)


def arrow(axes: Axes, start: tuple[float, float], end: tuple[float, float], style: str = "-|>", gap: int = 0) -> None:
    look = {"arrowstyle": style, "color": GREY, "lw": 2.5, "shrinkA": gap, "shrinkB": gap}
    axes.annotate("", end, start, arrowprops=look)


def gradients(axes: Axes) -> None:
    images, labels = (data[: 32 * RANKS] for data in rl.training.digits())
    params = rl.training.model.start((64, 10))

    def gradient(samples: np.ndarray) -> np.ndarray:
        return np.array(rl.training.model.gradients(params, images[samples], labels[samples])[0][:, 3])

    shards = np.split(np.arange(len(images)), RANKS)
    local = [gradient(shard) for shard in shards]
    mean, whole = rl.run("ring", local, op="mean", wire="virtual").outputs[0], gradient(np.arange(len(images)))
    np.testing.assert_allclose(mean, whole, atol=1e-12)
    limit = np.abs(local).max()
    columns = [(f"shard {rank}", images[shard], 8) for rank, shard in enumerate(shards)]
    places, half = [8.4 * (rank + 0.5) / RANKS - 0.05 for rank in range(RANKS)], min(0.9, 3.7 / RANKS)
    for x, (name, digits, across) in zip((*places, 12.2), [*columns, ("whole batch", images, 16)]):
        sheet = digits.reshape(-1, across, 8, 8).swapaxes(1, 2).reshape(-1, across * 8)
        axes.imshow(sheet, cmap="gray_r", extent=(x - half, x + half, 1.75, 0.83), aspect="auto", interpolation="none")
        write(axes, x, 0.4, name)
        arrow(axes, (x, 1.95), (x, 2.85))
    names = [*(f"$g_{rank}$" for rank in range(RANKS)), "", "$g$"]
    for x, values, name in zip((*places, 9.75, 12.2), [*local, mean, whole], names):
        place = (x - half, x + half, 3.95 + half, 3.95 - half)
        look = {"cmap": "RdBu", "vmin": -limit, "vmax": limit, "aspect": "auto", "interpolation": "none"}
        axes.imshow(values.reshape(8, 8), extent=place, **look)
        write(axes, x, 5.3, name, 22)
    axes.plot([0.1, 0.1, 8.2, 8.2], [5.45, 5.65, 5.65, 5.45], color=GREY, linewidth=2)
    arrow(axes, (8.15, 5.65), (9.75, 5.65), "-")
    arrow(axes, (9.75, 5.67), (9.75, 4.9))
    write(axes, (places[1] + places[2]) / 2, 2.45, "gradients")
    write(axes, 9.75, 2.75, "their mean")
    write(axes, 10.97, 3.95, "=", 28)
    canvas(axes, 13.3)


def before_and_after(axes: Axes, algorithm: object, label: str) -> None:
    inputs = [np.full(RANKS, 10.0**rank) for rank in range(RANKS)]
    run = rl.run(algorithm, inputs, wire="virtual")
    pitch = 4.4 / RANKS
    digit_width = min(0.21, 0.85 * pitch / RANKS)
    for left, title, arrays in ((1.45, "before", inputs), (7.95, "after", run.outputs)):
        write(axes, left + 2.2, 0.6, title, 22)
        for rank, array in enumerate(arrays):
            for index, value in enumerate(array):
                x, y = left + pitch * (index + 0.5), 0.95 + pitch * (rank + 0.5)
                box(axes, x, y, 0.9 * pitch, 0.77 * pitch, "", "#e4e4e9")
                for place, digit in enumerate(reversed(f"{value:.0f}")):  # coloured by rank, as in the animations
                    middle = x + digit_width * ((RANKS - 1) / 2 - place)
                    if digit == "1":
                        corner = middle - digit_width / 2, y - 0.25
                        axes.add_patch(Rectangle(corner, digit_width, 0.5, facecolor=COLOURS[place]))
                    write(axes, middle, y, digit, min(20, round(108 * digit_width)))
    for rank in range(RANKS):
        write(axes, 0.65, 0.95 + pitch * (rank + 0.5), f"rank {rank}")
    arrow(axes, (6.1, 3.15), (7.7, 3.15))
    write(axes, 6.9, 2.7, label)
    canvas(axes, 12.4)


def allreduce(axes: Axes) -> None:
    before_and_after(axes, "ring", "all-reduce")


def bug(axes: Axes) -> None:
    before_and_after(axes, rl.bugs.mixed_numbering, "faulty ring")


def chunks(axes: Axes) -> None:
    width, height = 10 / RANKS, 4.2 / RANKS
    for rank in range(RANKS):
        x = 0.05 + width * (rank + 0.5)
        write(axes, x, 0.5, f"rank {rank}", 22)
        for chunk in range(RANKS):
            first = chunk == rank
            text, colour = f"c{chunk} starts" if first else f"c{chunk}", tint(COLOURS[rank], 1 if first else 0.3)
            box(axes, x, 0.98 + height * (chunk + 0.5), width - 0.2, height, text, colour)
    arrow(axes, (10.3, 0.98), (10.3, 0.98 + height), "<|-|>")
    write(axes, 10.8, 0.98 + height / 2, "$S/P$", 22)
    arrow(axes, (11.4, 0.98), (11.4, 5.17), "<|-|>")
    write(axes, 11.75, 3.1, "$S$", 22)
    canvas(axes, 12.2)


def overlap(axes: Axes) -> None:
    backward = 6.0  # its length in the picture; it is assumed to take twice as long as one all-reduce
    unit = 2 * seconds("ring", 8) / backward
    for y, buckets, title in (
        (1.1, 1, "one all-reduce at the end"),
        (3.8, 4, "one per bucket, as soon as it is ready"),
    ):
        compute, send, end = backward / buckets, seconds("ring", 8, SIZE / buckets) / unit, 0.0
        for bucket in range(buckets):
            end = max(end, compute * (bucket + 1)) + send
            label = str(bucket + 1) if buckets > 1 else ""
            box(axes, 2 + compute * (bucket + 0.5), y, compute, 0.7, label, tint(PHASES["backward"]))
            box(axes, 2 + end - send / 2, y + 0.75, send, 0.7, label, tint(PHASES["all_reduce"]))
        write(axes, 5, y - 0.7, title, 22)
        write(axes, 1, y, "backward")
        write(axes, 1, y + 0.75, "all-reduce")
        write(axes, 2.75 + end, y + 0.75, f"{1e3 * unit * end:.1f} ms")
    canvas(axes, 12.2)


def ddp(axes: Axes) -> None:
    axes.figure.set_figheight(2.6)
    stages = (
        ("backward()", "computes this\nrank's gradients", PHASES["backward"]),
        ("DDP", "packs them into\nbuckets, and calls\nall-reduce on each", GREY),
        ("NCCL on GPUs, Gloo on CPUs", "runs the all-reduce,\noften as our ring", PHASES["all_reduce"]),
    )
    for x, (name, work, colour) in zip((1.7, 5.9, 10.1), stages):
        write(axes, x, 0.3, name)
        box(axes, x, 1.55, 3.3, 1.7, work, tint(colour, 0.3))
    for x in (3.4, 7.6):
        arrow(axes, (x, 1.55), (x + 0.8, 1.55))
    canvas(axes, 12.2)
    axes.set_ylim(2.6, 0)


def invariant(axes: Axes) -> None:
    ranks = 5
    trace = rl.run(rl.reduce_scatter, ranks=ranks, wire="virtual").trace
    for rank in range(ranks):
        write(axes, 2.75 + 2.25 * rank, 0.4, f"rank {rank}")
        for k in range(ranks - 1):
            chunk = (rank - k - 1) % ranks
            summed = sorted(trace.holds(k)[rank][chunk], key=lambda other: (other - chunk) % ranks)
            text = f"c{chunk} of ranks\n{' '.join(map(str, summed))}"
            colour = tint(ALGORITHMS["ring"]) if chunk == 0 else "#efeff2"
            box(axes, 2.75 + 2.25 * rank, 1.4 + 1.25 * k, 2.2, 1.2, text, colour)
    for k in range(ranks - 1):
        write(axes, 0.75, 1.4 + 1.25 * k, f"round {k}")
    canvas(axes, 12.9)


def bytes_sent(axes: Axes) -> None:
    ranks = range(2, 13)
    for name in ("star", "ring"):
        sent = [traffic(name, p).max() for p in ranks]
        curve(axes, ranks, sent, f"{name}: {sent[-1]:.3g} $S$", ALGORITHMS[name], "o-")
    axes.axhline(2, color=GREY, linestyle=":", linewidth=2)
    axes.set(xlabel="ranks $P$", ylabel="sent by the busiest rank", ylim=(0, 11.5), xlim=(1.8, 12))
    axes.yaxis.set_major_formatter(lambda value, _: f"{value:g} $S$" if value else "0")


def message(axes: Axes) -> None:
    sizes = np.array([0, 2e6])
    times = 1e6 * np.array([NETWORK.seconds(0, 1, size) for size in sizes])
    axes.fill_between(sizes / 1e6, 0, times[0], color=tint(PHASES["latency"]))
    axes.fill_between(sizes / 1e6, times[0], times, color=tint(PHASES["transfer"]))
    curve(axes, sizes / 1e6, times, "time $t$", INK)
    write(axes, 1.5, times[0] / 2, r"latency $\alpha$", 24)
    write(axes, 1.5, 0.47 * times[1], r"transfer $\beta m$", 24)
    axes.set(xlabel="message size $m$ (MB)", ylabel="time (µs)", xlim=(0, 2), ylim=(0, None), xticks=[0, 1, 2])


def crossover(axes: Axes) -> None:
    equal = SIZE * NETWORK.beta / NETWORK.alpha
    ranks = np.arange(2, round(8 / 3 * equal) + 1)
    latency, bandwidth = 1e3 * np.transpose([terms(int(p)) for p in ranks])
    curve(axes, ranks, latency + bandwidth, "total", INK)
    curve(axes, ranks, latency, "latency term", PHASES["latency"])
    curve(axes, ranks, bandwidth, "bandwidth term", PHASES["transfer"])
    top = 1.04 * (latency + bandwidth)[-1]
    axes.axvline(equal, color=GREY, linestyle=":", linewidth=2)
    axes.text(0.96 * equal, 0.92 * top, "bandwidth-bound", ha="right")
    axes.text(1.04 * equal, 0.92 * top, "latency-bound")
    axes.set(
        xlabel="ranks $P$",
        ylabel="time (ms)",
        xlim=(0, ranks[-1]),
        ylim=(0, top),
        xticks=np.round(np.arange(9) * equal / 3),
    )


def log_axes(axes: Axes, x: dict[float, str], y: dict[float, str]) -> None:
    axes.set(xscale="log", yscale="log")
    axes.set_xticks(list(x), list(x.values()))
    axes.set_yticks(list(y), list(y.values()))
    axes.minorticks_off()
    axes.margins(x=0.01)


def tree(axes: Axes) -> None:
    ranks = [2**k for k in range(1, 13)]
    sketch = axes.inset_axes((0.03, 0.58, 0.42, 0.42), xlim=(-0.5, 7.5), ylim=(3.4, -0.6))
    sketch.axis("off")
    for event in rl.run("tree", ranks=8, wire="virtual").trace.events:
        if event.kind == "send" and event.peer < event.rank:
            level = (event.rank - event.peer).bit_length() - 1
            sketch.plot([event.rank, event.peer, event.peer], [level, level + 1, level], color=ALGORITHMS["tree"], lw=2)
    sketch.plot(range(8), [0] * 8, "o", color=ALGORITHMS["tree"])
    write(sketch, 5.6, 3.2, "8 ranks add in 3 rounds")
    for name in ("ring", "tree"):
        curve(axes, range(2, 4097), [seconds(name, p) for p in range(2, 4097)], name, ALGORITHMS[name])
    wins = tree_wins()
    axes.plot([wins, wins], [1.2e-3, seconds("tree", wins)], ":", color=GREY, linewidth=2)
    axes.text(1.1 * wins, 2e-3, f"tree wins from {wins} ranks")
    times = {1e-3: "1 ms", 1e-2: "10 ms", 0.1: "100 ms", 1: "1 s"}
    log_axes(axes, {p: str(p) for p in ranks[1::2]}, times)
    axes.set(xlabel="ranks $P$", ylabel=f"time for {SIZE / 1e6:g} MB")


def slow_link(axes: Axes) -> None:
    busy = 100 * slow_ring()[1]
    colours = [FAILED if share == busy.max() else ALGORITHMS["ring"] for share in busy]
    bars = axes.bar([f"{rank}→{(rank + 1) % 8}" for rank in range(8)], busy, color=colours)
    axes.bar_label(bars, fmt="%.0f%%", padding=4)
    axes.set(xlabel="link", ylabel="share of the time busy", yticks=[], ylim=(0, 112))


def gpus(axes: Axes) -> None:
    log = rl.read_nccl(rl.A100)
    sizes, fitted = [row.nbytes for row in log.rows], log.network()
    curve(axes, sizes, [seconds("ring", log.ranks, size, fitted) for size in sizes], "model", ALGORITHMS["ring"])
    axes.plot(sizes, [row.seconds for row in log.rows], "o", color=INK, clip_on=False)
    write(axes, 1e6, 5e-2, "dots: measured")
    write(axes, 4e5, 2.5e-4, "latency-bound")
    write(axes, 2e9, 1e-3, "bandwidth-bound")
    times = {1e-4: "100 µs", 1e-3: "1 ms", 1e-2: "10 ms", 0.1: "100 ms"}
    log_axes(axes, {1e5: "100 kB", 1e6: "1 MB", 1e7: "10 MB", 1e8: "100 MB", 1e9: "1 GB", 1e10: "10 GB"}, times)
    axes.set(xlabel="buffer size $S$", ylabel="time")


def stagnation(axes: Axes) -> None:
    counts = [1, *range(256, 5000, 256), 5000]
    for dtype in ("fp32", "fp16"):
        sums = [sum_of_ones(count, dtype) for count in counts]
        curve(axes, counts, sums, f"{dtype}: {sums[-1]:.0f}", FORMATS[dtype])
    axes.set(xlabel="ones added", ylabel="computed sum", xlim=(0, 5000), ylim=(0, 5200))


def growth(axes: Axes) -> None:
    ranks = [4, 16, 64, 256, 1024]
    for name in ("ring", "tree"):
        errors = [rounding_error(name, p) for p in ranks]
        curve(axes, ranks, errors, f"{name}: {errors[-1]:.2%}", ALGORITHMS[name], "o-")
    log_axes(
        axes, {p: str(p) for p in ranks}, {error: f"{100 * error:g}%" for error in (3e-4, 6e-4, 12e-4, 24e-4, 48e-4)}
    )
    axes.set(xlabel="ranks $P$", ylabel="typical error in fp16")


CHARTS: dict[str, Callable[[Axes], None]] = {
    "gradients": gradients,
    "allreduce": allreduce,
    "chunks": chunks,
    "overlap": overlap,
    "ddp": ddp,
    "invariant": invariant,
    "bug": bug,
    "bytes": bytes_sent,
    "message": message,
    "crossover": crossover,
    "tree": tree,
    "slow-link": slow_link,
    "gpus": gpus,
    "stagnation": stagnation,
    "growth": growth,
}
