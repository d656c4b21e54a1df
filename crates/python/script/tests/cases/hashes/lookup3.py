from struct import Struct

BLOCK = Struct(b"<3L")
u32 = lambda x: x % (1 << 32)
rot = lambda x, k: u32(x << k) | x >> 32 - k


def hash(key):
    data = key.encode()
    a = b = c = u32(0xDEADBEEF + len(data))
    while data:
        x, y, z = BLOCK.unpack(data[:12].ljust(12, b"\0"))
        a, b, c = map(u32, (a + x, b + y, c + z))
        data = data[12:]
        if not data:
            for k in (14, 11, 25, 16, 4, 14, 24):
                a, b, c = b, u32((c ^ b) - rot(b, k)), a
            return b
        for k in (4, 6, 8, 16, 19, 4):
            a, b, c = b, u32(c + b), u32(a - c) ^ rot(c, k)
    return c
