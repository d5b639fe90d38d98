"""Made-up logs in the layout of nccl-tests 2.19, with each program's own columns and bandwidth formulas."""

SIZES = [2**k for k in range(14, 31, 2)]
# collective -> program, redop, root, whether count is per rank, busbw * time / size
PROGRAMS = {
    "allreduce": ("all_reduce_perf", "sum", -1, False, lambda p: 2 * (p - 1) / p),
    "all_gather": ("all_gather_perf", "none", -1, True, lambda p: (p - 1) / p),
    "reduce_scatter": ("reduce_scatter_perf", "sum", -1, True, lambda p: (p - 1) / p),
    "all_to_all": ("alltoall_perf", "none", -1, True, lambda p: (p - 1) / p),
    "broadcast": ("broadcast_perf", "none", 0, False, lambda p: 1),
    "reduce": ("reduce_perf", "sum", 0, False, lambda p: 1),
    "sendrecv": ("sendrecv_perf", "sum", -1, False, lambda p: 1),
    "hypercube": ("hypercube_perf", "", -1, True, lambda p: (p - 1) / p),
    "gather": ("gather_perf", "none", 0, True, lambda p: (p - 1) / p),
    "scatter": ("scatter_perf", "none", 0, True, lambda p: (p - 1) / p),
}


def seconds(nbytes):
    return 20e-6 + nbytes / 50e9


def rank_lines(ranks, per_host=4, groups=1):
    return "".join(
        f"#  Rank {r:2} Group {r % groups:2} Pid {r + 70:6} on 7f{r // per_host} device {r % per_host:2} [0x1b] GPU\n"
        for r in ranks
    )


def table(collective="allreduce", ranks=16, *, time=seconds, sizes=SIZES, options=(), noise=""):
    """`noise` goes between the three pieces of each row."""
    _, redop, root, per_rank, factor = PROGRAMS[collective]
    halves = [1] if "-O 0" in options else [0, 1]
    head = f"  {'cputime' if '-C 1' in options else 'time'}  algbw  busbw  #wrong"
    head += "  i_min  i_max  i_p99  i_cv%" * ("-I 1" in options)
    text = "#  size  count  type  redop  root" + head * len(halves) + "  timestamp" * ("-S 1" in options)
    text += "  algo  proto  nchannels" * ("-A 1" in options) + "\n#  (B)  (elements)  (us)  (GB/s)  (GB/s)\n"
    for size in sizes:
        text += f"{size:12}  {size // 4 // (ranks if per_rank else 1):12}  {'float':>8}  {redop:>6}  {root:6}"
        for in_place in halves:
            took = float(time(size)) * (1 if in_place else 1.1)
            unchecked = "-c 0" in options or (in_place and collective in ("all_to_all", "sendrecv"))
            busbw = size / took / 1e9 * factor(ranks)
            text += noise + f"  {7.5 if '-C 1' in options else 1e6 * took:7.2f}  {size / took / 1e9:6.2f}  {busbw:6.2f}"
            text += f"  {'N/A' if unchecked else 0:>6}" + "     1.00     9.00     8.00     2.00" * ("-I 1" in options)
        text += "  2025-03-04 05:06:07" * ("-S 1" in options) + "  RING  LL  16" * ("-A 1" in options) + "\n"
    return text + "# Out of bounds values : 0 OK\n# Avg bus bandwidth    : 13.1\n"


def run(collective="allreduce", ranks=16, per_host=4, *, named=False, **options):
    head = f"# Collective test starting: {PROGRAMS[collective][0]}\n" * named
    head += "# nThread 1 nGpus 1 minBytes 8 maxBytes 1073741824 step: 4(factor) warmup iters: 5 iters: 20\n"
    return head + rank_lines(range(ranks), per_host) + table(collective, ranks, **options)
