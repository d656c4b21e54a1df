"""The native functions behind the library; see src/vm/host.rs."""

from collections.abc import Callable
from typing import Any

_Unary = Callable[[float], float]
_Binary = Callable[[float, float], float]
_Bytes = bytes | bytearray | memoryview

acos: _Unary
acosh: _Unary
asin: _Unary
asinh: _Unary
atan: _Unary
atanh: _Unary
cbrt: _Unary
cos: _Unary
cosh: _Unary
erf: _Unary
erfc: _Unary
exp: _Unary
exp2: _Unary
expm1: _Unary
fabs: _Unary
gamma: _Unary
lgamma: _Unary
ln: _Unary
ln2: _Unary
ln10: _Unary
log1p: _Unary
sin: _Unary
sinh: _Unary
sqrt: _Unary
tan: _Unary
tanh: _Unary
atan2: _Binary
copysign: _Binary
fmod: _Binary
hypot: _Binary
nextafter: _Binary
pow: _Binary
remainder: _Binary

class StructError(Exception): ...

class Twister:
    def word(self) -> int: ...
    def __copy__(self) -> Twister: ...

def adler32(data: _Bytes, start: int, /) -> int: ...
def blake2b(
    data: bytes, size: int, key: bytes, salt: bytes, person: bytes, /
) -> bytes: ...
def blake2s(
    data: bytes, size: int, key: bytes, salt: bytes, person: bytes, /
) -> bytes: ...
def calcsize(format: str, /) -> int: ...
def crc32(data: _Bytes, start: int, /) -> int: ...
def digest(name: str, data: _Bytes, /) -> bytes: ...
def frexp(x: float, /) -> tuple[float, int]: ...
def ldexp(x: float, exponent: int, /) -> float: ...
def now_ns() -> int: ...
def pack(format: str, values: tuple[Any, ...], /) -> bytes: ...
def random_word() -> int: ...
def sleep_ns(nanos: int, /) -> bool: ...
def twister(key: list[int], /) -> Twister: ...
def unpack(format: str, data: _Bytes, /) -> tuple[Any, ...]: ...
def clock_offset_ns() -> int: ...
def load_protocol() -> object: ...
def unexplained_operation(operations: list[Any], /) -> int | None: ...
def isolation_anomaly(
    transactions: list[Any], level: int, /
) -> tuple[str, str] | None: ...
def load_library(name: str, /) -> Any: ...
