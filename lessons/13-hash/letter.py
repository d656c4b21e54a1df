def hash(key: str) -> int:
    """Use only the first character."""
    return ord(key[0])
