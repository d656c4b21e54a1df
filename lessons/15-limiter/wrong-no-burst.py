GAP = 0.19  # seconds
last_passed = {}


def allow(client: str, now: float) -> bool:
    """A fixed gap between requests allows no burst at all."""
    if now - last_passed.get(client, -1.0) < GAP:
        return False
    last_passed[client] = now
    return True
