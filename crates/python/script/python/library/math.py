"""`math`, on libm, which gives the same bits on every platform."""

import _host
from _host import (  # noqa: F401
    acos,
    acosh,
    asin,
    asinh,
    atan,
    atan2,
    atanh,
    cbrt,
    copysign,
    cos,
    cosh,
    erf,
    erfc,
    exp,
    exp2,
    expm1,
    fabs,
    fmod,
    frexp,
    gamma,
    ldexp,
    lgamma,
    log1p,
    nextafter,
    pow,
    remainder,
    sin,
    sinh,
    sqrt,
    tan,
    tanh,
)

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Iterable
    from typing import Any

pi = 3.141592653589793
tau = 2 * pi
e = 2.718281828459045
inf = float("inf")
nan = float("nan")


def _round(x: Any, method: str) -> int:
    if not hasattr(x, method):
        raise TypeError(f"must be real number, not {type(x).__name__}")
    return int(getattr(x, method)())


def floor(x: float) -> int:
    return _round(x, "__floor__")


def ceil(x: float) -> int:
    return _round(x, "__ceil__")


def trunc(x: float) -> int:
    return _round(x, "__trunc__")


def isnan(x: float) -> bool:
    return fabs(x) != fabs(x)


def isinf(x: float) -> bool:
    return fabs(x) == inf


def isfinite(x: float) -> bool:
    return fabs(x) < inf


def isclose(
    a: float, b: float, *, rel_tol: float = 1e-9, abs_tol: float = 0.0
) -> bool:
    if a == b or isinf(a) or isinf(b):
        return a == b
    return abs(a - b) <= max(rel_tol * max(abs(a), abs(b)), abs_tol)


def _logarithm(function: Any, x: float) -> Any:
    # An integer may be too large for a float.
    if isinstance(x, int) and x.bit_length() > 1000:
        shift = x.bit_length() - 53
        return function(x >> shift) + shift * function(2)
    return function(x)


def log(x: float, base: float | None = None) -> float:
    natural: float = _logarithm(_host.ln, x)
    return natural if base is None else natural / log(base)


def log2(x: float) -> float:
    return float(_logarithm(_host.ln2, x))


def log10(x: float) -> float:
    return float(_logarithm(_host.ln10, x))


def degrees(x: float) -> float:
    return x * (180 / pi)


def radians(x: float) -> float:
    return x * (pi / 180)


def modf(x: float) -> tuple[float, float]:
    fraction = copysign(0.0, x) if isinf(x) else fmod(x, 1.0)
    return fraction, copysign(x - fraction, x)


def hypot(*coordinates: float) -> float:
    length = 0.0
    for x in coordinates:
        length = _host.hypot(length, x)
    return length


def dist(p: Iterable[float], q: Iterable[float]) -> float:
    return hypot(*(a - b for a, b in zip(p, q, strict=True)))


def fsum(values: Iterable[float]) -> float:
    floats = [float(x) for x in values]
    if not all(map(isfinite, floats)):
        return sum(floats)
    # Every float is a multiple of 2**-1074, so the sum is exact in integers.
    unit = 1 << 1074
    ratios = (x.as_integer_ratio() for x in floats)
    return sum(top * (unit // bottom) for top, bottom in ratios) / unit


def prod(values: Iterable[float], *, start: float = 1) -> float:
    for x in values:
        start *= x
    return start


def sumprod(p: Iterable[float], q: Iterable[float]) -> float:
    return sum(a * b for a, b in zip(p, q, strict=True))


def _natural(n: int) -> int:
    if not isinstance(n, int):
        kind = type(n).__name__
        raise TypeError(f"'{kind}' object cannot be interpreted as an integer")
    if n < 0:
        raise ValueError("the argument must not be negative")
    return n


def gcd(*integers: int) -> int:
    a = 0
    for b in integers:
        b = _natural(abs(b))
        while b:
            a, b = b, a % b
    return a


def lcm(*integers: int) -> int:
    a = 1
    for b in integers:
        a = abs(a * b) // gcd(a, b) if a and b else 0
    return a


def isqrt(n: int) -> int:
    root = 1 << (_natural(n).bit_length() + 1) // 2
    while root * root > n:
        root = (root + n // root) // 2
    return root


def perm(n: int, k: int | None = None) -> int:
    k = n if k is None else k
    if _natural(k) > _natural(n):
        return 0
    return int(prod(range(n - k + 1, n + 1)))


def factorial(n: int) -> int:
    return perm(n)


def comb(n: int, k: int) -> int:
    if _natural(k) > _natural(n):
        return 0
    k = min(k, n - k)
    return perm(n, k) // perm(k)
