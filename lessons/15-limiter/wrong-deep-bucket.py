from collections import defaultdict

CAPACITY = 10  # tokens
RATE = 5  # tokens per second


class TokenBucket:
    def __init__(self) -> None:
        self.tokens = CAPACITY
        self.updated = 0.0

    def take(self, now: float) -> bool:
        """Add the tokens earned since the last call, and try to spend one."""
        earned = (now - self.updated) * RATE
        self.tokens = min(CAPACITY, self.tokens + earned)
        self.updated = now
        if self.tokens < 1:
            return False
        self.tokens -= 1
        return True


buckets = defaultdict(TokenBucket)


def allow(client: str, now: float) -> bool:
    """A bucket that is twice as deep lets ten requests pass at once."""
    return buckets[client].take(now)
