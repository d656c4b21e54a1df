# The same window, begun half a second later: the hole has only moved.
counts = {}

def allow(client, now):
    key = (client, int(now + 0.5))
    counts[key] = counts.get(key, 0) + 1
    return counts[key] <= 5
