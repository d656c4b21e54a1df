from struct import unpack_from
from typing import Final

P1: Final = 11400714785074694791
P2: Final = 14029467366897019727
P3: Final = 1609587929392839161
P4: Final = 9650029242287828579
P5: Final = 2870177450012600261
MASK: Final = 0xFFFF_FFFF_FFFF_FFFF


def rotl(x: int, r: int) -> int:
    x &= MASK
    return (x << r | x >> (64 - r)) & MASK


def mix(acc: int, lane: int) -> int:
    return rotl(acc + lane * P2, 31) * P1 & MASK


def hash(key: str) -> int:
    view = memoryview(key.encode())
    size, h = view.nbytes, P5
    if size >= 32:
        accs = [P1 + P2, P2, 0, -P1]
        while len(view) >= 32:
            accs = [*map(mix, accs, unpack_from("<4Q", view))]
            view = view[32:]
        h = sum(map(rotl, accs, (1, 7, 12, 18)))
        for acc in accs:
            h = (h ^ mix(0, acc)) * P1 + P4
    h += size
    while len(view) >= 8:
        h = rotl(h ^ mix(0, *unpack_from("<Q", view)), 27) * P1 + P4
        view = view[8:]
    if len(view) >= 4:
        h = rotl(h ^ int.from_bytes(view[:4], "little") * P1, 23) * P2 + P3
        view = view[4:]
    for byte in view:
        h = rotl(h ^ byte * P5, 11) * P1
    h &= MASK
    h = (h ^ h >> 33) * P2 & MASK
    h = (h ^ h >> 29) * P3 & MASK
    return h ^ h >> 32
