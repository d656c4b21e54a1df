def hash(key: str) -> int:
    """Plain FNV-1a: the last character hardly affects the high bits."""
    h = 2166136261
    for char in key:
        h = ((h ^ ord(char)) * 16777619) & 0xFFFFFFFF
    return h
