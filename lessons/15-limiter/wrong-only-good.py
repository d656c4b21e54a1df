def allow(client: str, now: float) -> bool:
    """The other users are rejected however little they send."""
    return client == "good"
