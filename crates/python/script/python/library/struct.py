"""`struct`, on the VM's packing routines."""

import _host

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Iterator
    from typing import Any

error = _host.StructError
calcsize = _host.calcsize
unpack = _host.unpack


def pack(format: str, *values: Any) -> bytes:
    return _host.pack(format, values)


def pack_into(
    format: str, buffer: bytearray, offset: int, *values: Any
) -> None:
    _host.pack_into(format, buffer, offset, values)


def unpack_from(format: str, buffer: bytes, offset: int = 0) -> tuple[Any, ...]:
    return _host.unpack_from(format, buffer, offset)


def iter_unpack(format: str, buffer: bytes) -> Iterator[tuple[Any, ...]]:
    size, length = calcsize(format), memoryview(buffer).nbytes
    if not size:
        raise error("cannot iteratively unpack with a struct of length 0")
    if length % size:
        raise error(
            "iterative unpacking requires a buffer of a multiple of "
            f"{size} bytes"
        )
    return (unpack_from(format, buffer, at) for at in range(0, length, size))


class Struct:
    def __init__(self, format: str | bytes) -> None:
        self.format = format.decode() if isinstance(format, bytes) else format
        self.size = calcsize(self.format)

    def __repr__(self) -> str:
        return f"Struct({self.format!r})"

    def pack(self, *values: Any) -> bytes:
        return pack(self.format, *values)

    def pack_into(self, buffer: bytearray, offset: int, *values: Any) -> None:
        pack_into(self.format, buffer, offset, *values)

    def unpack(self, buffer: bytes) -> tuple[Any, ...]:
        return unpack(self.format, buffer)

    def unpack_from(self, buffer: bytes, offset: int = 0) -> tuple[Any, ...]:
        return unpack_from(self.format, buffer, offset)

    def iter_unpack(self, buffer: bytes) -> Iterator[tuple[Any, ...]]:
        return iter_unpack(self.format, buffer)
