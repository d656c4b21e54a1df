"""XXH32 and XXH64, as in the `xxhash` package."""

import _host

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Callable
    from typing import Any, Self


class _Hash:
    name: str
    digest_size: int

    def __init__(self, input: str | bytes = b"", seed: int = 0) -> None:
        self.seed = seed % (1 << 8 * self.digest_size)
        self._data = b""
        self.update(input)

    def update(self, input: str | bytes) -> None:
        self._data += input.encode() if isinstance(input, str) else input

    def reset(self) -> None:
        self._data = b""

    def copy(self) -> Self:
        return type(self)(self._data, self.seed)

    def intdigest(self) -> int:
        return _host.seeded_hash(self.name, self._data, self.seed)

    def digest(self) -> bytes:
        return self.intdigest().to_bytes(self.digest_size)

    def hexdigest(self) -> str:
        return self.digest().hex()


class xxh32(_Hash):
    name, digest_size, block_size = "XXH32", 4, 16


class xxh64(_Hash):
    name, digest_size, block_size = "XXH64", 8, 32


def _one_shot(
    kind: type[_Hash], result: Callable[[_Hash], Any]
) -> Callable[..., Any]:
    return lambda input, seed=0: result(kind(input, seed))


xxh32_digest = _one_shot(xxh32, _Hash.digest)
xxh32_hexdigest = _one_shot(xxh32, _Hash.hexdigest)
xxh32_intdigest = _one_shot(xxh32, _Hash.intdigest)
xxh64_digest = _one_shot(xxh64, _Hash.digest)
xxh64_hexdigest = _one_shot(xxh64, _Hash.hexdigest)
xxh64_intdigest = _one_shot(xxh64, _Hash.intdigest)


def __getattr__(name: str) -> None:
    raise AttributeError(
        f"xxhash has no {name} here; write xxhash.xxh64(key).intdigest()"
    )
