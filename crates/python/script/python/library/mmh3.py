"""The functions of the `mmh3` package: MurmurHash3."""

import _host


def hash(key: str | bytes, seed: int = 0, signed: bool = True) -> int:
    return int.from_bytes(
        _digest("murmur3_32", key, seed)[:4], "little", signed=signed
    )


def hash_bytes(key: str | bytes, seed: int = 0, x64arch: bool = True) -> bytes:
    return _digest("murmur3_x64" if x64arch else "murmur3_x86", key, seed)


def hash64(
    key: str | bytes, seed: int = 0, x64arch: bool = True, signed: bool = True
) -> tuple[int, ...]:
    return _host.unpack(
        "<2q" if signed else "<2Q", hash_bytes(key, seed, x64arch)
    )


def hash128(
    key: str | bytes, seed: int = 0, x64arch: bool = True, signed: bool = False
) -> int:
    return int.from_bytes(
        hash_bytes(key, seed, x64arch), "little", signed=signed
    )


def _digest(name: str, key: str | bytes, seed: int) -> bytes:
    if not 0 <= seed <= 0xFFFFFFFF:
        raise ValueError("seed is out of range")
    data = key.encode() if isinstance(key, str) else key
    return _host.seeded_hash(name, data, seed).to_bytes(16, "little")


def __getattr__(name: str) -> None:
    raise AttributeError(
        f"mmh3 has no {name} here; write mmh3.hash(key, signed=False)"
    )
