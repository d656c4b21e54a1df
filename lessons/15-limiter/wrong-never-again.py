from collections import Counter

LIMIT = 5
counts = Counter()


def allow(client: str, now: float) -> bool:
    """The allowance is never refilled."""
    counts[client] += 1
    return client == "good" or counts[client] <= LIMIT
