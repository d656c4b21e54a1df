"""The checksums of `binascii`, and its hexadecimal and Base64 conversions."""

from zlib import crc32  # noqa: F401

_BASE64 = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/"


class Error(ValueError):
    pass


def crc_hqx(data: bytes, crc: int) -> int:
    for byte in memoryview(data):
        crc ^= byte << 8
        for _ in range(8):
            crc = (crc << 1 ^ (0x1021 if crc & 0x8000 else 0)) & 0xFFFF
    return crc & 0xFFFF


def hexlify(
    data: bytes, sep: str | bytes = "", bytes_per_sep: int = 1
) -> bytes:
    data = bytes(memoryview(data))
    return (data.hex(sep, bytes_per_sep) if sep else data.hex()).encode()


def unhexlify(text: str | bytes) -> bytes:
    digits = _ascii(text)
    if len(digits) % 2:
        raise Error("Odd-length string")
    if digits.strip(b"0123456789abcdefABCDEF"):
        raise Error("Non-hexadecimal digit found")
    return bytes.fromhex(digits.decode())


b2a_hex, a2b_hex = hexlify, unhexlify


def b2a_base64(data: bytes, *, newline: bool = True) -> bytes:
    data, text = bytes(memoryview(data)), bytearray()
    for start in range(0, len(data), 3):
        group = data[start : start + 3]
        bits = int.from_bytes(group.ljust(3, b"\0"))
        letters = bytes(_BASE64[bits >> by & 63] for by in (18, 12, 6, 0))
        text += letters[: len(group) + 1].ljust(4, b"=")
    return bytes(text) + b"\n" * newline


def a2b_base64(text: str | bytes, *, strict_mode: bool = False) -> bytes:
    letters = _ascii(text)
    if strict_mode and letters.rstrip(b"=").strip(_BASE64):
        raise Error("Only base64 data is allowed")
    values = [_BASE64.index(one) for one in letters if one in _BASE64]
    if len(values) % 4 == 1 or letters.count(b"=") < -len(values) % 4:
        raise Error("Incorrect padding")
    data = bytearray()
    for start in range(0, len(values), 4):
        group = values[start : start + 4]
        bits = sum(value << 18 - 6 * at for at, value in enumerate(group))
        data += bits.to_bytes(3)[: len(group) - 1]
    return bytes(data)


def _ascii(text: str | bytes) -> bytes:
    return text.encode("ascii") if isinstance(text, str) else bytes(text)
