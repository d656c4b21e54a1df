# Uses only the first character, which is the same in every key.
def hash(key):
    return ord(key[0])
