def hash(key: str) -> int:
    """Add up the codes of all the characters."""
    return sum(ord(char) for char in key)
