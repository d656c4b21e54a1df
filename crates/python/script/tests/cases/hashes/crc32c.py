from array import array

TABLE = array("I")
for n in range(256):
    for _ in range(8):
        n = (n >> 1) ^ (0x82F63B78 & -(n & 1))
    TABLE.append(n)


def hash(key):
    crc = 0xFFFFFFFF
    for byte in array("B", key.encode()):
        crc = TABLE[(crc ^ byte) & 0xFF] ^ (crc >> 8)
    return ~crc % 2**32


if __name__ == "__main__":
    print(hex(hash("123456789")))
