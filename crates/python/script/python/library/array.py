"""`array` for integers: a list that checks its items, and converts to bytes."""

import _host

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Iterable
    from typing import Any, Self

typecodes = "bBhHiIlLqQ"


class array(list[int]):
    def __init__(self, typecode: str, items: Iterable[int] = (), /) -> None:
        if len(typecode) != 1 or typecode not in typecodes:
            raise ValueError(f"bad typecode (here it must be in {typecodes})")
        self.typecode, self.itemsize = typecode, _host.calcsize(typecode)
        count = 1 << 8 * self.itemsize
        self._lowest = -count // 2 if typecode.islower() else 0
        self._highest = self._lowest + count - 1
        if isinstance(items, str):
            raise TypeError("cannot use a str for an array of integers")
        if isinstance(items, (bytes, bytearray)):
            self.frombytes(items)
        else:
            self.extend(items)

    def _checked(self, item: int) -> int:
        if not isinstance(item, int):
            raise TypeError("array item must be integer")
        if not self._lowest <= item <= self._highest:
            raise OverflowError(f"{item} does not fit type '{self.typecode}'")
        return item

    def append(self, item: int) -> None:
        super().append(self._checked(item))

    def extend(self, items: Iterable[int]) -> None:
        super().extend([self._checked(item) for item in items])

    fromlist = extend

    def insert(self, index: Any, item: int) -> None:
        super().insert(index, self._checked(item))

    def frombytes(self, data: bytes | bytearray) -> None:
        count, rest = divmod(memoryview(data).nbytes, self.itemsize)
        if rest:
            raise ValueError("bytes length not a multiple of item size")
        super().extend(_host.unpack(f"{count}{self.typecode}", data))

    def tobytes(self) -> bytes:
        return _host.pack(f"{len(self)}{self.typecode}", tuple(self))

    __bytes__ = tobytes

    def tolist(self) -> list[int]:
        return list(self)

    def byteswap(self) -> None:
        self[:] = reversed(array(self.typecode, self.tobytes()[::-1]))

    def __getitem__(self, index: Any) -> Any:
        found = super().__getitem__(index)
        return array(self.typecode, found) if type(index) is slice else found

    def __setitem__(self, index: Any, value: Any) -> None:
        if type(index) is slice:
            super().__setitem__(index, array(self.typecode, value))
        else:
            super().__getitem__(index)  # An IndexError comes first.
            super().__setitem__(index, self._checked(value))

    def __add__(self, other: Any) -> Any:
        return array(self.typecode, [*self, *other])

    def __mul__(self, count: Any) -> Self:
        return type(self)(self.typecode, list(self) * count)

    __rmul__ = __mul__

    def __repr__(self) -> str:
        items = f", {list(self)}" if self else ""
        return f"array('{self.typecode}'{items})"
