"""`time`, on the run's virtual clock, which starts at zero."""

from _host import clock_offset_ns, sleep_ns
from _host import now_ns as monotonic_ns


def monotonic() -> float:
    return monotonic_ns() / 1e9


def time_ns() -> int:
    return monotonic_ns() + clock_offset_ns()


def time() -> float:
    return time_ns() / 1e9


perf_counter = monotonic
perf_counter_ns = monotonic_ns


def sleep(seconds: float) -> None:
    if seconds < 0:
        raise ValueError("sleep length must be non-negative")
    if sleep_ns(round(seconds * 1e9)):
        return
    raise RuntimeError(
        "time.sleep() would stop the whole simulation. In a Node, write "
        "self.after(seconds, callback) or await self.sleep(seconds)"
    )
