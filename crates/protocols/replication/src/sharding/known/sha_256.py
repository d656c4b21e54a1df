# SHA-256, a cryptographic hash of 256 bits.
import hashlib


def hash(key: str) -> int:
    digest = hashlib.sha256(key.encode())
    return int(digest.hexdigest(), 16)
