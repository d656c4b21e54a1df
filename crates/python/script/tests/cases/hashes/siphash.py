import struct

M = 2**64 - 1


class SipHash24:
    def __init__(self, secret):
        constants = struct.unpack("!4Q", b"somepseudorandomlygeneratedbytes")
        keys = struct.unpack("<QQ", secret) * 2
        self.v = [c ^ k for c, k in zip(constants, keys, strict=True)]

    @staticmethod
    def rotl(x, b):
        return ((x << b) & M) | (x >> (64 - b))

    def rounds(self, count):
        a, b, c, d = self.v
        for s, t in [(13, 16), (17, 21)] * count:
            a, c = (a + b) & M, (c + d) & M
            b, d = self.rotl(b, s) ^ a, self.rotl(d, t) ^ c
            a, c = c, self.rotl(a, 32)
        self.v = [a, b, c, d]

    def digest(self, data):
        data += bytes(7 - len(data) % 8) + bytes([len(data) % 256])
        for (word,) in struct.iter_unpack("<Q", data):
            self.v[3] ^= word
            self.rounds(2)
            self.v[0] ^= word
        self.v[2] ^= 0xFF
        self.rounds(4)
        return self.v[0] ^ self.v[1] ^ self.v[2] ^ self.v[3]


def hash(key):
    return SipHash24(bytes(range(16))).digest(key.encode())
