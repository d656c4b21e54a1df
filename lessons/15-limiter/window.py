from collections import Counter

LIMIT = 5
counts = Counter()


def allow(client: str, now: float) -> bool:
    """A fixed window: each user gets five requests in each whole second."""
    window = int(now)
    counts[client, window] += 1
    return counts[client, window] <= LIMIT
