CAPACITY = 5  # tokens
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


bucket = TokenBucket()


def allow(client: str, now: float) -> bool:
    """With one bucket for all, the greedy user empties it for the others."""
    return bucket.take(now)
