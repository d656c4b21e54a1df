import struct


def hash(key, seed=0x9747B28C):
    """MurmurHash2, with the seed of Kafka's partitioner."""
    m, mask = 0x5BD1E995, 0xFFFFFFFF
    data = key.encode()
    blocks, rest = divmod(len(data), 4)
    h = seed ^ len(data)
    for k in struct.unpack_from("<%dI" % blocks, data):
        k = k * m & mask
        k ^= k >> 24
        h = (h * m ^ k * m) & mask
    if rest:
        h = (h ^ int.from_bytes(data[-rest:], "little")) * m & mask
    h = (h ^ h >> 13) * m & mask
    return h ^ h >> 15
