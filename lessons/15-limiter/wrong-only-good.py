# Safe, but the others are refused whatever they do.
def allow(client, now):
    return client == "good"
