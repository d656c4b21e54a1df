import hashlib


def hash(key: str) -> int:
    """SHA-256, which the other cluster uses, gives a 256-bit number."""
    return int(hashlib.sha256(key.encode()).hexdigest(), 16)
