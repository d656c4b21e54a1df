"""The checksums of `zlib`."""

import _host


def crc32(data: bytes, value: int = 0) -> int:
    return _host.crc32(data, value & 0xFFFFFFFF)


def adler32(data: bytes, value: int = 1) -> int:
    return _host.adler32(data, value & 0xFFFFFFFF)
