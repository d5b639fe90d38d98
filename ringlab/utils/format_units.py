"""Times, sizes and rates in the unit that suits them, for tables, figures and messages."""

MIB = 2**20
SECONDS = (("s", 1), ("ms", 1e-3), ("us", 1e-6), ("ns", 1e-9))
BYTES = (("GB", 1e9), ("MB", 1e6), ("kB", 1e3), ("B", 1))
RATES = (("GB/s", 1e9), ("MB/s", 1e6), ("kB/s", 1e3), ("B/s", 1))
BUFFERS = (("MiB", MIB), ("KiB", 2**10), ("bytes", 1))  # as one chooses them: powers of two


def short(number, digits=3):
    """A number in so many digits, and in full from a thousand on: never as 1.2e+03.

    >>> short(0.012345), short(123.45), short(3355.4), short(214.9, 2)
    ('0.0123', '123', '3,355', '215')
    """
    full = abs(number) >= min(1000, 10**digits - 0.5)
    return f"{number:,.0f}" if full else f"{number:.{digits}g}"


def unit_for(value, units=SECONDS):
    """(unit, its size): the largest that `value` fills, or the smallest there is.

    >>> unit_for(0.02), unit_for(0)
    (('ms', 0.001), ('ns', 1e-09))
    """
    return next((unit for unit in units if value >= unit[1]), units[-1])


def in_unit(value, units=SECONDS, digits=4):
    """A number, also a Fraction, in the unit for it.

    >>> in_unit(0.000126), in_unit(18605, BYTES, 3), in_unit(1536, BUFFERS), in_unit(999.9, BYTES, 3)
    ('126 us', '18.6 kB', '1.5 KiB', '1 kB')
    """
    name, size = unit_for(float(f"{float(value):.{digits}g}"), units)  # what is rounded up may fill a larger one
    return f"{short(float(value) / size, digits)} {name}"


def in_bytes(nbytes):
    """'1 GB', '372 kB', '16 B': powers of ten, three digits."""
    return in_unit(nbytes, BYTES, 3)


def in_mib(nbytes, decimals=None):
    """'25.0 MiB', '0.25 MiB': one decimal, and two below 1, unless told otherwise."""
    decimals = (1 if nbytes >= MIB else 2) if decimals is None else decimals
    return f"{nbytes / MIB:.{decimals}f} MiB"


def size_text(nbytes):
    """Bytes in words: 256 B, 64 KiB, 64 MB.

    >>> size_text(256), size_text(65536), size_text(64_000_000), size_text(1000)
    ('256 B', '64 KiB', '64 MB', '1 kB')
    """
    for unit, name in ((2**20, "MiB"), (10**6, "MB"), (2**10, "KiB"), (10**3, "kB")):
        if nbytes >= unit and nbytes % unit == 0:
            return f"{nbytes // unit} {name}"
    return f"{nbytes} B"


def time_text(seconds):
    """Three digits and a unit.

    >>> time_text(1.2345e-5), time_text(0.25), time_text(12.3)
    ('12.3 us', '250 ms', '12.3 s')
    """
    return in_unit(seconds, SECONDS, 3)


def rate_text(rate):
    """GB/s with three digits."""
    return f"{rate / 1e9:.3g} GB/s" if rate >= 1e7 else f"{rate / 1e9:.4f} GB/s"
