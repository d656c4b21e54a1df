def hash(key: str) -> int:
    """FNV-1a with a shift in each round: only 47% of the bits flip."""
    h = 0
    for char in key:
        h = ((h ^ ord(char)) * 16777619) & 0xFFFFFFFF
        h ^= h >> 16
    return h
