# The low bits of a product never hear of the high ones.
def hash(key):
    h = 0
    for letter in key:
        h = ((h + ord(letter)) * 2654435761) & 0xFFFFFFFF
    return h
