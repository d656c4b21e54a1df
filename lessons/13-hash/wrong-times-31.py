def hash(key: str) -> int:
    """Java's string hash: similar keys get similar hashes."""
    h = 0
    for char in key:
        h = (h * 31 + ord(char)) & 0xFFFFFFFF
    return h
