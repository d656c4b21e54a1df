"""`time`, on the run's virtual clock, which starts at zero."""

from _host import now_ns as time_ns


def time() -> float:
    return time_ns() / 1e9


monotonic = perf_counter = time
monotonic_ns = perf_counter_ns = time_ns


def sleep(seconds: float) -> None:
    raise RuntimeError(
        "time.sleep() would stop the whole simulation. In a Node, write "
        "self.after(seconds, callback) or await self.sleep(seconds)"
    )
