def hash(key):
    data = bytearray(key, encoding="utf-8")
    if len(data) & 1:
        data.append(0)
    low = high = 0
    for word in memoryview(data).cast("H"):
        low = (low + word) % 65535
        high = (high + low) % 65535
    return int(f"{high:04x}{low:04x}", 16)
