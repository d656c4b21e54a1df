# MurmurHash3 (32 bits), by Austin Appleby.
MASK = 0xFFFFFFFF


def rotate(x: int, by: int) -> int:
    return (x << by | x >> (32 - by)) & MASK


def hash(key: str) -> int:
    data = key.encode()
    h = 0
    # Take in four bytes at a time.
    for i in range(0, len(data), 4):
        block = data[i : i + 4]
        k = int.from_bytes(block, "little")
        k = rotate(k * 0xCC9E2D51 & MASK, 15)
        h ^= k * 0x1B873593 & MASK
        if len(block) == 4:
            h = rotate(h, 13) * 5 + 0xE6546B64
            h &= MASK
    h ^= len(data)
    # Let every bit affect every other.
    h = (h ^ h >> 16) * 0x85EBCA6B & MASK
    h = (h ^ h >> 13) * 0xC2B2AE35 & MASK
    return h ^ h >> 16
