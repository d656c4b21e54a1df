def hash(key: str) -> int:
    """A poor hash: all keys of the same length land on the same node."""
    return len(key)
