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
