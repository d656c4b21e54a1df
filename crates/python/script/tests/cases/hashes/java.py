import struct


def hash_code(s):
    """Java's String.hashCode, which works on UTF-16 code units."""
    h = 0
    for (unit,) in struct.iter_unpack(">H", s.encode("utf-16-be")):
        h = (31 * h + unit + 2**31) % 2**32 - 2**31
    return h


def hash(key):
    return hash_code(key) & 0xFFFFFFFF
