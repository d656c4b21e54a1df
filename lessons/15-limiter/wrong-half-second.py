from collections import Counter

LIMIT = 5
counts = Counter()


def allow(client: str, now: float) -> bool:
    """Starting the window half a second later only moves its boundary."""
    window = int(now + 0.5)
    counts[client, window] += 1
    return counts[client, window] <= LIMIT
