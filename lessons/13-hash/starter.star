# This number decides which node stores the key. It is a poor hash.
def hash(key):
    return len(key)
