"""The integer types of `ctypes`, with the sizes of 64-bit Linux."""


class _Integer:
    __slots__ = ("_value",)
    _size: int
    _mask: int
    _lowest: int

    def __init__(self, value: int = 0, /) -> None:
        self._set(value)

    def _get(self) -> int:
        return self._value

    def _set(self, value: int) -> None:
        if not isinstance(value, int):
            kind = type(value).__name__
            raise TypeError(
                f"'{kind}' object cannot be interpreted as an integer"
            )
        self._value = ((value - self._lowest) & self._mask) + self._lowest

    value = property(_get, _set)

    def __bool__(self) -> bool:
        return self._value != 0

    def __bytes__(self) -> bytes:
        return (self._value & self._mask).to_bytes(self._size, "little")

    def __repr__(self) -> str:
        return f"{type(self).__name__}({self._value})"


def _integer(name: str, size: int) -> type[_Integer]:
    count = 1 << 8 * size
    lowest = 0 if name.startswith("c_u") else -count // 2
    fields = {"_size": size, "_mask": count - 1, "_lowest": lowest}
    return type(name, (_Integer,), fields)


c_int8 = c_byte = _integer("c_byte", 1)
c_uint8 = c_ubyte = _integer("c_ubyte", 1)
c_int16 = c_short = _integer("c_short", 2)
c_uint16 = c_ushort = _integer("c_ushort", 2)
c_int32 = c_int = _integer("c_int", 4)
c_uint32 = c_uint = _integer("c_uint", 4)
c_int64 = c_long = c_longlong = c_ssize_t = _integer("c_long", 8)
c_uint64 = c_ulong = c_ulonglong = c_size_t = _integer("c_ulong", 8)


def sizeof(integer: _Integer | type[_Integer], /) -> int:
    return integer._size


def __getattr__(name: str) -> None:
    raise AttributeError(
        f"ctypes has no {name} here; it has only integers, such as c_uint32"
    )
