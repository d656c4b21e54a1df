# djb2, by Daniel J. Bernstein.
def hash(key: str) -> int:
    h = 5381
    for byte in key.encode():
        h = (h * 33 + byte) & 0xFFFFFFFF
    return h
