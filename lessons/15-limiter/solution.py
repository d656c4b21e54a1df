# A token bucket for each client: it holds five tokens and gains five a second.
buckets = {}

def allow(client, now):
    tokens, last = buckets.get(client, (5.0, now))
    tokens = min(5.0, tokens + (now - last) * 5)
    passes = tokens >= 1
    buckets[client] = (tokens - 1 if passes else tokens, now)
    return passes
