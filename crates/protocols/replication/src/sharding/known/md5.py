# MD5 (128 bits) is insecure, but mixes well.
import hashlib


def hash(key: str) -> int:
    digest = hashlib.md5(key.encode())
    return int(digest.hexdigest(), 16)
