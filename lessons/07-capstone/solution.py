"""Quorums of two, with read repair."""

from faultline import get, no_answer, nodes, put, survive

# A counter is enough only for a single writer that never crashes.
version = 0


def write_quorum(key: str, value: str, w: int = 2) -> bool:
    """Return True if at least w replicas have stored the value."""
    global version
    version += 1
    acks = sum(put(node, key, value, version) for node in nodes)
    return acks >= w


def read_quorum(key: str, r: int = 2) -> str | None:
    """Return the newest value among at least r replies, or None."""
    replies = {}
    for node in nodes:
        reply = get(node, key)
        if reply != no_answer:
            replies[node] = reply
    records = [reply for reply in replies.values() if reply is not None]
    if len(replies) < r or not records:
        return None
    newest = max(records, key=lambda record: record.version)
    # Read repair: update the replicas that are behind.
    for node, reply in replies.items():
        if reply != newest:
            put(node, key, newest.value, newest.version)
    return newest.value


survive(write_quorum, read_quorum)
