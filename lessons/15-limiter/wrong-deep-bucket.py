# A bucket that holds twice as many tokens lets ten pass at once.
buckets = {}

def allow(client, now):
    tokens, last = buckets.get(client, (10.0, now))
    tokens = min(10.0, tokens + (now - last) * 5)
    passes = tokens >= 1
    buckets[client] = (tokens - 1 if passes else tokens, now)
    return passes
