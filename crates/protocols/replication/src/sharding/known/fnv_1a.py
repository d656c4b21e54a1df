# FNV-1a, by Fowler, Noll and Vo.
def hash(key: str) -> int:
    h = 0x811C9DC5
    for byte in key.encode():
        h ^= byte
        h = (h * 0x01000193) & 0xFFFFFFFF
    return h
