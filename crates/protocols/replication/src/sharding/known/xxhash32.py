# xxHash32, by Yann Collet.
MASK = 0xFFFFFFFF
P1, P2, P3 = 0x9E3779B1, 0x85EBCA77, 0xC2B2AE3D
P4, P5 = 0x27D4EB2F, 0x165667B1


def rotate(x: int, by: int) -> int:
    x &= MASK
    return (x << by | x >> (32 - by)) & MASK


def word(data: bytes, i: int) -> int:
    return int.from_bytes(data[i : i + 4], "little")


def hash(key: str) -> int:
    data = key.encode()
    h, i = P5, 0
    # A long key goes through four lanes.
    if len(data) >= 16:
        lanes = [P1 + P2, P2, 0, -P1]
        while i + 16 <= len(data):
            for n in range(4):
                x = lanes[n] + word(data, i) * P2
                lanes[n] = rotate(x, 13) * P1
                i += 4
        a, b, c, d = lanes
        h = rotate(a, 1) + rotate(b, 7)
        h += rotate(c, 12) + rotate(d, 18)
    h += len(data)
    # Take in the remaining words, then bytes.
    while i + 4 <= len(data):
        h = rotate(h + word(data, i) * P3, 17) * P4
        i += 4
    for byte in data[i:]:
        h = rotate(h + byte * P5, 11) * P1
    # Let every bit affect every other.
    h &= MASK
    h = (h ^ h >> 15) * P2 & MASK
    h = (h ^ h >> 13) * P3 & MASK
    return h ^ h >> 16
