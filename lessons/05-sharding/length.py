# Where a key lives depends on this number. It is far from good.
def hash(key):
    return len(key)
