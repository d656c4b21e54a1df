import hashlib


def hash(key: str) -> int:
    """SHA-256, as in the lesson. Replace it with a hash of your own."""
    return int(hashlib.sha256(key.encode()).hexdigest(), 16)
