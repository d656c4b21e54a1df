# Java's hash of a text: similar keys stay close.
def hash(key):
    h = 0
    for letter in key:
        h = (h * 31 + ord(letter)) & 0xFFFFFFFF
    return h
