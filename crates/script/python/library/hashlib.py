"""`hashlib`, with MD5, SHA-1 and SHA-2."""

import _host

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Callable

algorithms_guaranteed = {"md5", "sha1", "sha224", "sha256", "sha384", "sha512"}
algorithms_available = algorithms_guaranteed


class HASH:
    __slots__ = ("_data", "name")

    def __init__(self, name: str, data: bytes) -> None:
        self.name = name
        self._data = b""
        self.update(data)

    def update(self, data: bytes) -> None:
        if isinstance(data, str):
            raise TypeError("Strings must be encoded before hashing")
        self._data += data

    def digest(self) -> bytes:
        return _host.digest(self.name, self._data)

    def hexdigest(self) -> str:
        return _host.digest(self.name, self._data).hex()

    def copy(self) -> HASH:
        return HASH(self.name, self._data)

    @property
    def digest_size(self) -> int:
        return len(self.digest())

    @property
    def block_size(self) -> int:
        return 128 if self.digest_size > 32 else 64


def new(name: str, data: bytes = b"", *, usedforsecurity: bool = True) -> HASH:
    if name.lower() not in algorithms_guaranteed:
        raise ValueError(f"unsupported hash type {name}")
    return HASH(name.lower(), data)


def _constructor(name: str) -> Callable[..., HASH]:
    def construct(data: bytes = b"", *, usedforsecurity: bool = True) -> HASH:
        return HASH(name, data)

    return construct


md5 = _constructor("md5")
sha1 = _constructor("sha1")
sha224 = _constructor("sha224")
sha256 = _constructor("sha256")
sha384 = _constructor("sha384")
sha512 = _constructor("sha512")


def __getattr__(name: str) -> None:
    available = ", ".join(sorted(algorithms_guaranteed))
    raise AttributeError(f"hashlib has no {name} here; it has {available}")
