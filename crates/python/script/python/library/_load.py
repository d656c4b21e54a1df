"""Bounded queues and aggregate load. See `faultline.pyi`.

Requests are counted in batches, so a million cost no more than one.
The observer copies public attributes after every event, so those are numbers.
"""

from _host import cos, exp, ln, random_word, sqrt

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Callable
    from typing import Any

    from library.faultline import Node, Timer

_INFINITY = float("inf")
_TAU = 6.283185307179586
# An exact draw takes as many steps as its mean. Above this mean, a normal
# distribution is close enough.
_EXACT_MAX = 30


class _Batch:
    __slots__ = ("cost", "count", "deadline", "item")

    def __init__(
        self, item: object, count: int, cost: float, deadline: float
    ) -> None:
        self.item, self.count = item, count
        self.cost, self.deadline = cost, deadline


class WorkQueue:
    def __init__(
        self,
        node: Node,
        done: Callable[[Any, int], object],
        rate: float,
        limit: int,
        step: float | None = None,
    ) -> None:
        if not callable(done):
            raise TypeError("done must be a function of an item and a count")
        if step is not None:
            _check_positive("step", step)
        self._node, self._done, self._step = node, done, step
        self._batches: list[_Batch] = []
        self._timer: Timer | None = None
        self._work = 0.0
        self.length = self.served = self.dropped = self.expired = 0
        self.resize(rate, limit)

    def add(
        self,
        item: object,
        count: int = 1,
        cost: float = 1,
        deadline: float | None = None,
    ) -> int:
        _check_count("count", count)
        _check_positive("cost", cost)
        taken = max(0, min(count, self.limit - self.length))
        self.dropped += count - taken
        if taken:
            last = _INFINITY if deadline is None else deadline
            self._batches.append(_Batch(item, taken, cost, last))
            self._grow(taken, cost)
            self._start()
        return taken

    def resize(
        self, rate: float | None = None, limit: int | None = None
    ) -> None:
        if rate is not None:
            _check_positive("rate", rate)
            self.rate = rate
        if limit is not None:
            _check_count("limit", limit)
            self.limit = limit
        self.wait = self._work / self.rate

    def batches(self) -> list[tuple[Any, int]]:
        return [(batch.item, batch.count) for batch in self._batches]

    def clear(self) -> None:
        if self._timer is not None:
            self._timer.cancel()
        self._timer, self._batches = None, []
        self.dropped += self.length
        self._grow(-self.length, 0)

    def _grow(self, count: int, cost: float) -> None:
        self.length += count
        # Rounding errors must not leave work in an empty queue.
        self._work = self._work + count * cost if self.length else 0.0
        self.wait = self._work / self.rate

    def _remove(self, count: int) -> object:
        batch = self._batches[0]
        batch.count -= count
        if not batch.count:
            del self._batches[0]
        self._grow(-count, batch.cost)
        return batch.item

    def _start(self) -> None:
        while self._timer is None and self._batches:
            batch = self._batches[0]
            each, count = batch.cost / self.rate, batch.count
            if self._step is not None:
                count = max(1, _fitting(count, each, self._step))
            count = _fitting(count, each, batch.deadline - self._node.now)
            if count > 0:
                self._timer = self._node.after(count * each, self._serve, count)
            else:
                self.expired += batch.count
                self._remove(batch.count)

    def _serve(self, count: int) -> object:
        self._timer = None
        self.served += count
        item = self._remove(count)
        self._start()
        return self._done(item, count)

    # The stage names a timer after its callback.
    _serve.__name__ = "work"


class Pending:
    def __init__(self, node: Node) -> None:
        self._node = node
        self._batches: dict[int, _Batch] = {}
        self.length = self.late = 0

    def add(self, count: int, timeout: float, item: object = None) -> int:
        _check_count("count", count)
        _check_positive("timeout", timeout)
        # Like the ids of calls, tickets differ from those before a crash.
        runtime = self._node._runtime
        runtime.last_id = ticket = runtime.last_id + 1
        if count:
            deadline = self._node.now + timeout
            self._batches[ticket] = _Batch(item, count, 0, deadline)
            self.length += count
        return ticket

    def answer(self, ticket: int, count: int) -> int:
        _check_count("count", count)
        batch, in_time = self._batches.get(ticket), 0
        if batch is not None and self._node.now <= batch.deadline:
            in_time = min(count, batch.count)
            batch.count -= in_time
            if not batch.count:
                del self._batches[ticket]
        self.length -= in_time
        self.late += count - in_time
        return in_time

    def expire(self) -> list[tuple[Any, int]]:
        # A timer as long as the timeout must find it over, despite rounding.
        now, found = self._node.now + 1e-6, []
        for ticket, batch in list(self._batches.items()):
            if batch.deadline <= now:
                del self._batches[ticket]
                self.length -= batch.count
                found.append((batch.item, batch.count))
        return found


def poisson(mean: float) -> int:
    if not 0 <= mean < _INFINITY:
        raise ValueError(f"mean must be a number from 0 up, not {mean!r}")
    if mean > _EXACT_MAX:
        return _normal(mean, mean)
    drawn, left, chance = 0, _uniform(), exp(-mean)
    while left > chance > 0:
        left -= chance
        drawn += 1
        chance *= mean / drawn
    return drawn


def binomial(count: int, share: float) -> int:
    _check_count("count", count)
    if not 0 <= share <= 1:
        raise ValueError(f"share must be from 0 to 1, not {share!r}")
    if share > 0.5:
        return count - binomial(count, 1 - share)
    mean = count * share
    if mean > _EXACT_MAX:
        return min(count, _normal(mean, mean * (1 - share)))
    drawn, left, chance = 0, _uniform(), exp(count * ln(1 - share))
    while left > chance > 0 and drawn < count:
        left -= chance
        drawn += 1
        chance *= (count - drawn + 1) / drawn * share / (1 - share)
    return drawn


def _uniform() -> float:
    """Above 0, so that it has a logarithm, and below 1."""
    return ((random_word() >> 12) + 0.5) / 4503599627370496


def _normal(mean: float, variance: float) -> int:
    """A count near `mean`, by the Box-Muller transform."""
    radius = sqrt(-2 * variance * ln(_uniform()))
    return max(0, round(mean + radius * cos(_TAU * _uniform())))


def _fitting(count: int, each: float, seconds: float) -> int:
    """How many of `count` requests can be served in that time."""
    return int(min(count, seconds / each + 1e-6))


def _check_count(name: str, value: object) -> None:
    if not isinstance(value, int) or value < 0:
        raise ValueError(f"{name} must be an integer from 0 up, not {value!r}")


def _check_positive(name: str, value: object) -> None:
    if not isinstance(value, (int, float)) or not 0 < value < _INFINITY:
        raise ValueError(f"{name} must be a number above 0, not {value!r}")
