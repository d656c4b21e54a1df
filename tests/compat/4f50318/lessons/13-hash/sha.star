# SHA-256, as the cluster on the right has it: a number of 256 bits.
def hash(key):
    return sha256(key)
