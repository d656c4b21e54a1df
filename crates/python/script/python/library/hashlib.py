"""`hashlib`, with MD5, SHA-1, SHA-2, SHA-3 and BLAKE2."""

import _host

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Callable
    from typing import Any


class HASH:
    __slots__ = ("_compute", "_data", "name")

    def __init__(
        self, name: str, compute: Callable[[bytes], bytes], data: bytes
    ) -> None:
        self.name, self._compute = name, compute
        self._data = b""
        self.update(data)

    def update(self, data: bytes) -> None:
        if isinstance(data, str):
            raise TypeError("Strings must be encoded before hashing")
        self._data += data

    def digest(self) -> bytes:
        return self._compute(self._data)

    def hexdigest(self) -> str:
        return self._compute(self._data).hex()

    def copy(self) -> HASH:
        return HASH(self.name, self._compute, self._data)

    @property
    def digest_size(self) -> int:
        return len(self.digest())

    @property
    def block_size(self) -> int:
        if self.name.startswith("sha3_"):
            return 200 - 2 * self.digest_size
        return 128 if self.name in ("sha384", "sha512", "blake2b") else 64


_constructors: dict[str, Callable[..., HASH]] = {}


def _plain(name: str) -> Callable[..., HASH]:
    def compute(data: bytes) -> bytes:
        return _host.digest(name, data)

    def construct(data: bytes = b"", *, usedforsecurity: bool = True) -> HASH:
        return HASH(name, compute, data)

    return _constructors.setdefault(name, construct)


def _blake2(name: str, size: int) -> Callable[..., HASH]:
    def construct(
        data: bytes = b"",
        *,
        digest_size: int = size,
        key: bytes = b"",
        salt: bytes = b"",
        person: bytes = b"",
        usedforsecurity: bool = True,
    ) -> HASH:
        if not 1 <= digest_size <= size:
            raise ValueError(f"digest_size must be between 1 and {size} bytes")
        function = getattr(_host, name)
        options = (digest_size, b"" + key, b"" + salt, b"" + person)
        return HASH(name, lambda data: function(data, *options), data)

    return _constructors.setdefault(name, construct)


md5, sha1 = _plain("md5"), _plain("sha1")
sha224, sha256 = _plain("sha224"), _plain("sha256")
sha384, sha512 = _plain("sha384"), _plain("sha512")
sha3_224, sha3_256 = _plain("sha3_224"), _plain("sha3_256")
sha3_384, sha3_512 = _plain("sha3_384"), _plain("sha3_512")
blake2b, blake2s = _blake2("blake2b", 64), _blake2("blake2s", 32)
algorithms_guaranteed = algorithms_available = set(_constructors)


def new(name: str, data: bytes = b"", **options: Any) -> HASH:
    known = name.lower().replace("sha-", "sha").replace("-", "_")
    if known not in _constructors:
        raise ValueError(f"unsupported hash type {name}")
    return _constructors[known](data, **options)


def __getattr__(name: str) -> None:
    available = ", ".join(_constructors)
    raise AttributeError(f"hashlib has no {name} here; it has {available}")
