"""What `dataclasses` needs of `inspect`, which imports half the library."""

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any


def signature(*args: object, **options: object) -> None:
    # It is wanted only for a default docstring.
    raise ValueError("signatures are not available")


def unwrap(function: Any) -> Any:
    while hasattr(function, "__wrapped__"):
        function = function.__wrapped__
    return function


def getattr_static(value: object, name: str) -> Any:
    return getattr(value, name)
