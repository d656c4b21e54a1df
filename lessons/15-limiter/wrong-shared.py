# One bucket for all: the greedy client empties it for the others.
bucket = {"tokens": 5.0, "last": 0.0}

def allow(client, now):
    tokens = min(5.0, bucket["tokens"] + (now - bucket["last"]) * 5)
    passes = tokens >= 1
    bucket["tokens"] = tokens - 1 if passes else tokens
    bucket["last"] = now
    return passes
