# The same window, begun at another moment.
counts = {}

def allow(client, now):
    key = (client, int(now + 0.3))
    counts[key] = counts.get(key, 0) + 1
    return counts[key] <= 5
