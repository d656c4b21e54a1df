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
    data = _host.pack(format, values)
    if offset + len(data) > len(buffer):
        raise error(
            f"pack_into requires a buffer of {offset + len(data)} bytes"
        )
    buffer[offset : offset + len(data) or None] = data


def unpack_from(format: str, buffer: bytes, offset: int = 0) -> tuple[Any, ...]:
    return unpack(format, buffer[offset : offset + calcsize(format) or None])


def iter_unpack(format: str, buffer: bytes) -> Iterator[tuple[Any, ...]]:
    for offset in range(0, len(buffer), calcsize(format)):
        yield unpack_from(format, buffer, offset)


class Struct:
    def __init__(self, format: str) -> None:
        self.format = format
        self.size = calcsize(format)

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
