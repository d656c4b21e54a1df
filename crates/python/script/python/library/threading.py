"""The locks of `threading`. A node handles one event at a time."""

from _thread import Lock, RLock, get_ident  # type: ignore[attr-defined]  # noqa: F401


def __getattr__(name: str) -> None:
    raise AttributeError(
        f"threading has no {name} here, only Lock and RLock: a simulated node "
        "has one thread. Use a timer to do something later"
    )
