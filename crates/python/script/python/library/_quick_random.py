"""`random` for protocols, with the same numbers as CPython's.

Every node loads the whole protocol, and CPython's module takes longer to load
than a short run does. So it is loaded only for the less common functions.
"""

from _host import load_library

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Sequence
    from typing import Any

_generator = load_library("_random").Random()
_generator.seed()


def random() -> float:
    return float(_generator.random())


def uniform(a: float, b: float) -> float:
    return a + (b - a) * random()


def randint(a: int, b: int) -> int:
    if not (isinstance(a, int) and isinstance(b, int) and a <= b):
        return int(__getattr__("randint")(a, b))
    count = b - a + 1
    drawn: int = _generator.getrandbits(count.bit_length())
    while drawn >= count:
        drawn = _generator.getrandbits(count.bit_length())
    return a + drawn


def choice(seq: Sequence[Any]) -> Any:
    if not len(seq):
        raise IndexError("Cannot choose from an empty sequence")
    return seq[randint(0, len(seq) - 1)]


def __getattr__(name: str) -> Any:
    global _generator
    module = load_library("_whole_random")
    if _generator is not module._inst:
        module._inst._twister = _generator._twister
        _generator = module._inst
    return getattr(module, name)
