buckets = {}
RATE = 5
BURST = 10

def allow(client, now):
    tokens, last = buckets.get(client, (BURST, now))
    tokens = min(BURST, tokens + (now - last) * RATE // 1000)
    if tokens < 1:
        buckets[client] = (tokens, now)
        return False
    buckets[client] = (tokens - 1, now)
    return True

def hash(key):
    return sum([1 for now in range(0, 3000, 100) if allow(key, now)])
