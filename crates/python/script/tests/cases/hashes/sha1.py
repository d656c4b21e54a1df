import math
import struct

K = [math.floor(2**30 * math.sqrt(n)) for n in (2, 3, 5, 10)]


def left_rotate(n, b):
    return ((n << b) | (n >> (32 - b))) & 0xFFFFFFFF


def hash(key):
    h = [0x67452301, 0xEFCDAB89, 0x98BADCFE, 0x10325476, 0xC3D2E1F0]
    data = key.encode()
    message = bytearray(data + b"\x80" + b"\0" * ((55 - len(data)) % 64 + 8))
    struct.pack_into(">Q", message, -8, len(data) * 8)
    for start in range(0, len(message), 64):
        w = list(struct.unpack_from(">16I", message, offset=start))
        while len(w) < 80:
            w.append(left_rotate(w[-3] ^ w[-8] ^ w[-14] ^ w[-16], 1))
        a, b, c, d, e = h
        for i, word in enumerate(w):
            if i < 20:
                f = (b & c) | (~b & d)
            elif 40 <= i < 60:
                f = (b & c) | (b & d) | (c & d)
            else:
                f = b ^ c ^ d
            temp = (left_rotate(a, 5) + f + e + K[i // 20] + word) & 0xFFFFFFFF
            a, b, c, d, e = temp, a, left_rotate(b, 30), c, d
        h = [(x + y) & 0xFFFFFFFF for x, y in zip(h, (a, b, c, d, e))]
    return int("%08x%08x%08x%08x%08x" % tuple(h), base=16)
