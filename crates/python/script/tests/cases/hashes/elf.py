def ElfHash(name):
    h = 0
    for ch in name.encode():
        h = ((h << 4) + ch) & 0xFFFFFFFF
        if high := h & 0xF0000000:
            h ^= high >> 24
        h &= ~high
    return h


hash = ElfHash
