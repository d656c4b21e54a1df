# A fixed window: five requests in each second of the clock.
counts = {}

def allow(client, now):
    second = int(now)
    key = (client, second)
    counts[key] = counts.get(key, 0) + 1
    return counts[key] <= 5
