"""The linearizability and isolation checkers, for a protocol's invariants."""

from _host import isolation_anomaly, unexplained_operation

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Iterable
    from typing import Any

LEVELS = ("read-committed", "snapshot-isolation", "serializable", "strict")
OUTCOMES = ("committed", "aborted", "unknown")


def _time(seconds: float | None) -> int | None:
    return None if seconds is None else round(seconds * 1e9)


def _text(value: object) -> str:
    """The same for all values that are equal once they are sent as JSON."""
    if isinstance(value, dict):
        pairs = (f"{_text(key)}: {_text(held)}" for key, held in value.items())
        return "{" + ", ".join(sorted(pairs)) + "}"
    if isinstance(value, (list, tuple)):
        return "[" + ", ".join(map(_text, value)) + "]"
    if isinstance(value, float) and value.is_integer():
        return repr(int(value))
    return repr(value)


def _value(value: object) -> str | None:
    return None if value is None else _text(value)


def _step(op: str, key: object, value: object) -> tuple[bool, str, str | None]:
    is_write = bool(_one_of("op", op, ("r", "w")))
    if is_write and value is None:
        raise ValueError("None is what a key holds at first: write a value")
    # Verdicts quote the key, so a plain word goes without quotes.
    is_word = isinstance(key, str) and key.isidentifier()
    return is_write, str(key) if is_word else _text(key), _value(value)


def _one_of(what: str, given: object, allowed: tuple[str, ...]) -> int:
    if given not in allowed:
        raise ValueError(f"{what} must be one of {allowed}, not {given!r}")
    return allowed.index(given)


class Anomaly:
    def __init__(self, name: str, text: str) -> None:
        self.name, self.text = name, text


def check_linearizable(operations: Iterable[dict[str, Any]]) -> Any:
    given = list(operations)
    index = unexplained_operation(
        [
            (
                bool(_one_of("op", one["op"], ("read", "write"))),
                _text(one.get("key")),
                _value(one.get("value")),
                _time(one["start"]),
                _time(one.get("end")),
            )
            for one in given
        ]
    )
    return None if index is None else given[index]


class RegisterHistory:
    """One register's operations, each checked as it ends.

    Usually the writes take effect in the order in which they began, which is
    quick to confirm. Only an operation that does not fit that order needs a
    search of the whole history.
    """

    def __init__(self) -> None:
        self.operations: list[dict[str, Any]] = []
        self.answered: list[dict[str, Any]] = []
        self.unexplained: dict[str, Any] | None = None
        self._open: dict[object, tuple[dict[str, Any], int]] = {}
        # A write's rank is its place in that order, and a read has its write's.
        self._writes = 0
        self._ranks: dict[str | None, int] = {None: 0}
        # The highest rank so far, after each answered operation.
        self._highest: list[int] = []
        # A search may have put the writes below this rank in another order.
        self._ordered_from = 0

    def begin(
        self,
        name: object,
        op: str,
        time: float,
        value: object = None,
        **details: object,
    ) -> None:
        if _one_of("op", op, ("read", "write")):
            self._writes += 1
            self._ranks[_value(value)] = self._writes
        one = {**details, "op": op, "value": value, "start": time, "end": None}
        self.operations.append(one)
        self._open[name] = one, self._writes

    def end(self, name: object, time: float, value: object) -> dict[str, Any]:
        if name not in self._open:
            raise ValueError(f"no operation named {name!r} is under way")
        one, rank = self._open.pop(name)
        if one["op"] == "write":
            fits = _value(value) == _value(one["value"])
        else:
            rank = self._ranks.get(_value(value), -1)
            fits = rank >= max(self._ordered_from, self._rank_at(one["start"]))
        one.update(value=value, end=time)
        self.answered.append(one)
        self._highest.append(max([rank, *self._highest[-1:]]))
        if not fits and self.unexplained is None:
            self.unexplained = check_linearizable(self.operations)
            self._ordered_from = self._writes + 1
        return one

    def _rank_at(self, time: float) -> int:
        """The highest rank among the operations that had ended by then."""
        count = len(self.answered)
        while count and self.answered[count - 1]["end"] > time:
            count -= 1
        return self._highest[count - 1] if count else 0


def check_isolation(
    transactions: Iterable[dict[str, Any]], level: str = "serializable"
) -> Anomaly | None:
    encoded = [
        (
            _one_of("status", one["status"], OUTCOMES),
            [_step(*step) for step in one["ops"]],
            _time(one["start"]),
            _time(one.get("end")),
            str(one.get("name", f"T{number}")),
        )
        for number, one in enumerate(transactions, 1)
    ]
    found = isolation_anomaly(encoded, _one_of("level", level, LEVELS))
    return None if found is None else Anomaly(*found)
