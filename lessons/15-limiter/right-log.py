from collections import defaultdict, deque

LIMIT = 5
logs = defaultdict(deque)


def allow(client: str, now: float) -> bool:
    """A sliding log: remember when each request of the last second passed."""
    log = logs[client]
    while log and log[0] <= now - 1:
        log.popleft()
    if len(log) >= LIMIT:
        return False
    log.append(now)
    return True
