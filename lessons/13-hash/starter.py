# The result picks the node for the key.
def hash(key):
    return len(key)
