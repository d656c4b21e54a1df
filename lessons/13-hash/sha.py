# SHA-256, which the other cluster uses, gives a 256-bit number.
def hash(key):
    return sha256(key)
