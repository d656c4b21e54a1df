def hash(key: str) -> int:
    """Multiplication never carries a change down to the low bits."""
    h = 0
    for char in key:
        h = ((h + ord(char)) * 2654435761) & 0xFFFFFFFF
    return h
