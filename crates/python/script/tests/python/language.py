"""Everyday syntax. Like the other files here, it also passes under CPython."""

import copy
import functools
import operator
from abc import ABC, abstractmethod
from dataclasses import FrozenInstanceError, asdict, dataclass, field, replace
from enum import Enum, Flag, IntEnum, StrEnum, auto
from typing import (
    ClassVar,
    Generic,
    Literal,
    NamedTuple,
    Optional,
    Protocol,
    TypedDict,
    TypeVar,
)


def raises(kind, function):
    try:
        function()
    except kind:
        return True
    return False


class Role(Enum):
    FOLLOWER = auto()
    LEADER = auto()


class Code(IntEnum):
    MISSING = 20


class Kind(StrEnum):
    READ = auto()


class Mode(Flag):
    READ = auto()
    WRITE = auto()


assert repr(Role.LEADER) == "<Role.LEADER: 2>" and Role["LEADER"] is Role(2)
assert Code.MISSING + 2 == 22 and {"read": 1}[Kind.READ] == 1
assert Mode.READ in Mode.READ | Mode.WRITE


@dataclass(order=True, frozen=True, slots=True)
class Entry:
    term: int
    command: str = "noop"
    limit: ClassVar[int] = 3


@dataclass
class Log:
    entries: list[Entry] = field(default_factory=list)
    parent: Optional["Log"] = None
    role: Role | None = None


log = Log([Entry(2), Entry(1, "put")])
assert repr(min(log.entries)) == "Entry(term=1, command='put')"
assert len({Entry(1), Entry(1), replace(Entry(1), term=2)}) == 2
assert raises(FrozenInstanceError, lambda: setattr(Entry(1), "term", 2))
assert asdict(log)["entries"][0] == {"term": 2, "command": "noop"}
assert copy.deepcopy(log) == log and copy.copy(log).entries is log.entries

T = TypeVar("T")


class Box(Generic[T]):
    def __init__(self, item: T) -> None:
        self.item = item


class Point(NamedTuple):
    x: int
    y: int = 0


class Vote(TypedDict):
    granted: Literal[True, False]


class Sized(Protocol):
    def size(self) -> int: ...


assert Box[int](3).item == 3 and Point(1)._replace(y=2) == (1, 2)
assert Vote(granted=True) == {"granted": True}


@functools.total_ordering
class Version(ABC):
    def __init__(self, number):
        self.number = number

    def __eq__(self, other):
        return self.number == other

    def __lt__(self, other):
        return self.number < other.number

    def __hash__(self):
        return hash(self.number)

    @abstractmethod
    def name(self): ...


class Named(Version):
    @functools.cached_property
    def double(self):
        return self.number * 2

    def name(self):
        return super().__repr__()


assert raises(TypeError, lambda: Version(1))
assert Named(2) >= Named(1) and Named(2).double == 4
assert {("a", 1): "found"}[Named(("a", 1))] == "found"
assert hash(Named("a")) == hash("a") and hash((1, "a")) != hash((1, "b"))


@functools.cache
def fibonacci(n):
    return n if n < 2 else fibonacci(n - 1) + fibonacci(n - 2)


@functools.singledispatch
def kind_of(value):
    return "other"


kind_of.register(int, lambda value: "int")
assert fibonacci(80) == 23416728348467685
assert (kind_of(1), kind_of("")) == ("int", "other")
assert functools.reduce(operator.mul, range(1, 6)) == 120
assert functools.partial(pow, 2)(10) == 1024
assert sorted([(1, "b"), (2, "a")], key=operator.itemgetter(1))[0] == (2, "a")


def describe(message):
    match message:
        case {"type": "add", "delta": int(delta)} if delta > 0:
            return delta
        case Point(x=0) | [0, *_]:
            return "origin"
        case _:
            return None


assert [describe(m) for m in ({"type": "add", "delta": 2}, Point(0), 1)] == [
    2,
    "origin",
    None,
]


def countdown(n):
    try:
        while n:
            yield n
            n -= 1
    finally:
        closed.append(n)


closed = []
assert list(countdown(2)) == [2, 1] and closed == [0]
assert (size := len(closed)) == 1 and f"{size=} {0.5:>6.1%}" == "size=1  50.0%"
assert f"{1234567.891:,.2f} {255:#06x} {'a':*^3}" == "1,234,567.89 0x00ff *a*"
assert eval("2 ** 10") == 1024 and (255).bit_count() == 8
assert -4.0 % 2.0 == 0.0 and divmod(1, 0.1) == (9.0, 0.09999999999999995)
assert 2**-1 == 0.5 and round(0.285, 2) == 0.28 and pow(3, -1, 7) == 5
assert "é".encode("latin-1") == b"\xe9" and b"a,b".split(b",") == [b"a", b"b"]
assert (
    int("ff", 16).to_bytes(2, "big") == b"\0\xff"
    and bytes.fromhex("00") == b"\0"
)
assert len([0] * 100_000) == len(set(range(100_000)))
