# A fixed window: each user gets five requests in each whole second.
counts = {}

def allow(client, now):
    second = int(now)
    key = (client, second)
    counts[key] = counts.get(key, 0) + 1
    return counts[key] <= 5
