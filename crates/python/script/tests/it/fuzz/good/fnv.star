import simulator

# FNV-1a, 32 bits.
OFFSET = 2166136261
PRIME = 16777619

def hash(key):
    h = OFFSET
    for c in key:
        h = ((h ^ ord(c)) * PRIME) & 0xFFFFFFFF
    return h
