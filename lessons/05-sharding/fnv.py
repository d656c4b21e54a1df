def hash(key: str) -> int:
    """32-bit FNV-1a: mix in each character, multiply, and keep 32 bits."""
    h = 2166136261
    for char in key:
        h = ((h ^ ord(char)) * 16777619) & 0xFFFFFFFF
    return h
