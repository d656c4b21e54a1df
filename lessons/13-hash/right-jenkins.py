MASK = 0xFFFFFFFF


def hash(key: str) -> int:
    """Bob Jenkins's one-at-a-time hash, built from additions and shifts."""
    h = 0
    for byte in key.encode():
        h += byte
        h = (h + (h << 10)) & MASK
        h ^= h >> 6
    h = (h + (h << 3)) & MASK
    h ^= h >> 11
    return (h + (h << 15)) & MASK
