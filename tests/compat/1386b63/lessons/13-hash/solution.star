# FNV-1a, stirred once more at the end.
def hash(key):
    h = 2166136261
    for letter in key:
        h = ((h ^ ord(letter)) * 16777619) & 0xFFFFFFFF
    # Let the high bits reach the low ones, and those the high ones.
    h = ((h ^ (h >> 16)) * 0x85EBCA6B) & 0xFFFFFFFF
    h = ((h ^ (h >> 13)) * 0xC2B2AE35) & 0xFFFFFFFF
    return h ^ (h >> 16)
