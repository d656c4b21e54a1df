# FNV-1a, folded in each round: better, but 47 % of the bits are not half of them.
def hash(key):
    h = 0
    for letter in key:
        h = ((h ^ ord(letter)) * 16777619) & 0xFFFFFFFF
        h = h ^ (h >> 16)
    return h
