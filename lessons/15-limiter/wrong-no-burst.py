# A fixed gap between two requests: nobody may send two at once.
last = {}

def allow(client, now):
    passes = now - last.get(client, -1.0) >= 0.19
    if passes:
        last[client] = now
    return passes
