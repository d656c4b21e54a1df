# Uses only the first character.
def hash(key):
    return ord(key[0])
