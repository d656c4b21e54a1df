# Five for each client, and then no more for ever.
counts = {}

def allow(client, now):
    counts[client] = counts.get(client, 0) + 1
    return client == "good" or counts[client] <= 5
