"""`sys` as programs find it: constants, streams that print, and `exit`."""

from sys import byteorder, exc_info, intern  # noqa: F401

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import NoReturn


class _Version(tuple[object, ...]):
    major, minor, micro, releaselevel, serial = 3, 14, 0, "final", 0


class _FloatInfo:
    max, min = 1.7976931348623157e308, 2.2250738585072014e-308
    epsilon, dig, mant_dig = 2.220446049250313e-16, 15, 53


class _Output:
    def write(self, text: str) -> int:
        print(text, end="")
        return len(text)

    def flush(self) -> None:
        pass

    def isatty(self) -> bool:
        return False


class _Input:
    def read(self, size: int = -1) -> NoReturn:
        raise RuntimeError(
            "sys.stdin is not available: a simulated program has no keyboard"
        )

    readline = readlines = __iter__ = read


version_info = _Version((3, 14, 0, "final", 0))
version = "3.14.0 (Faultline)"
hexversion = 0x030E00F0
platform = "faultline"
# That of a 64-bit machine, also in the browser.
maxsize = 2**63 - 1
maxunicode = 0x10FFFF
float_info = _FloatInfo()
argv = ["program"]
path: list[str] = []
stdin, stdout, stderr = _Input(), _Output(), _Output()
_recursion_limit = 1000


def exit(status: object = None) -> NoReturn:
    raise SystemExit(status)


def getrecursionlimit() -> int:
    return _recursion_limit


def setrecursionlimit(limit: int) -> None:
    # The engine's own limit on the depth of calls stays as it is.
    global _recursion_limit
    _recursion_limit = limit


def __getattr__(name: str) -> NoReturn:
    raise AttributeError(f"sys.{name} is not available in a simulated program")
