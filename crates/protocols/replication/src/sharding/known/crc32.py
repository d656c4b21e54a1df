# CRC32, the checksum of zlib and Ethernet.
def remainder(value: int) -> int:
    """Divide a byte by the CRC's polynomial."""
    for _ in range(8):
        if value & 1:
            value = (value >> 1) ^ 0xEDB88320
        else:
            value >>= 1
    return value


TABLE = [remainder(byte) for byte in range(256)]


def hash(key: str) -> int:
    h = 0xFFFFFFFF
    for byte in key.encode():
        h = (h >> 8) ^ TABLE[(h ^ byte) & 0xFF]
    return h ^ 0xFFFFFFFF
