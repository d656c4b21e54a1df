def hash(key, *rest, seed=1, **names):
    h = seed
    parts = [key[i:i + 2] for i in range(0, len(key), 2)]
    a, (b, c) = 1, (2, 3)
    for part in reversed(parts):
        for i, letter in enumerate(part):
            if i % 2 == 0 and not letter.isdigit():
                continue
            elif letter in "aeiou" or i > 100:
                break
            else:
                h <<= 1
            h |= ~ord(letter) & 0xFF
            h -= -a // b
    return (h * 31 + c) % pow(2, 61) if h > 0 else abs(h)
