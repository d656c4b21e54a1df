# FNV-1a with 32 bits: take a letter in, multiply, keep 32 bits.
def hash(key):
    h = 2166136261
    for letter in key:
        h = ((h ^ ord(letter)) * 16777619) & 0xFFFFFFFF
    return h
