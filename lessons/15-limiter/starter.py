def allow(client: str, now: float) -> bool:
    """Return True to let a request pass, or False to reject it."""
    # client is the user's name, and now is the time in seconds.
    return True
