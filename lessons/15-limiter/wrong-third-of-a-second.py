from collections import Counter

LIMIT = 5
counts = Counter()


def allow(client: str, now: float) -> bool:
    """A fixed window has a boundary, wherever it starts."""
    window = int(now + 0.3)
    counts[client, window] += 1
    return counts[client, window] <= LIMIT
