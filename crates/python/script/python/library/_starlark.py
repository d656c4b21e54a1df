"""The built-ins whose results differed in Starlark; see compile/legacy.rs."""

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Iterable
    from typing import Any

_TYPE_NAMES = {"str": "string", "builtin_function_or_method": "function"}


def _type(value: object) -> str:
    name = type(value).__name__
    return _TYPE_NAMES.get(name, name)


def _hash(value: object) -> int:
    """Java's `String.hashCode`."""
    if not isinstance(value, str):
        return hash(value)
    code = 0
    for point in map(ord, value):
        pair = (0xD7C0 + (point >> 10), 0xDC00 + (point & 0x3FF))
        for unit in pair if point > 0xFFFF else (point,):
            code = (code * 31 + unit) & 0xFFFFFFFF
    return code - (code >> 31 << 32)


def _repr(value: object) -> str:
    """Like `repr`, but with double quotes."""
    if isinstance(value, str):
        inner = repr(value + "'\"")[1:-4]
        return '"' + inner.replace("\\'", "'").replace('"', '\\"') + '"'
    if isinstance(value, list):
        return "[" + ", ".join(map(_repr, value)) + "]"
    if isinstance(value, tuple):
        return "(" + ", ".join(map(_repr, value)) + ",)"[len(value) != 1 :]
    if isinstance(value, dict):
        entries = (
            f"{_repr(key)}: {_repr(held)}" for key, held in value.items()
        )
        return "{" + ", ".join(entries) + "}"
    return repr(value)


def _str(value: object = "") -> str:
    return (
        _repr(value) if isinstance(value, (list, tuple, dict)) else str(value)
    )


def _print(*values: object, sep: str = " ", end: str = "") -> None:
    print(*map(_str, values), sep=sep)


def _sum(values: Iterable[Any], start: Any = 0) -> Any:
    for value in values:
        start = start + value
    return start


def _bytes(value: Any) -> bytes:
    return value.encode() if isinstance(value, str) else bytes(value)


def install_hash(program: dict[str, object]) -> None:
    program["hash"] = _hash


def install_all(program: dict[str, object]) -> None:
    program.update(type=_type, hash=_hash, repr=_repr, str=_str)
    program.update(print=_print, sum=_sum, bytes=_bytes)
