def hash(key: str) -> int:
    """Return the number that picks the node for this key."""
    return len(key)
