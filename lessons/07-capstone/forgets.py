"""Quorums of two, without any repair."""

from faultline import get, no_answer, nodes, put, survive

version = 0


def write_quorum(key: str, value: str, w: int = 2) -> bool:
    """Return True if at least w replicas have stored the value."""
    global version
    version += 1
    acks = sum(put(node, key, value, version) for node in nodes)
    return acks >= w


def read_quorum(key: str, r: int = 2) -> str | None:
    """Return the newest value among at least r replies, or None."""
    replies = [get(node, key) for node in nodes]
    replies = [reply for reply in replies if reply != no_answer]
    records = [reply for reply in replies if reply is not None]
    if len(replies) < r or not records:
        return None
    return max(records, key=lambda record: record.version).value


survive(write_quorum, read_quorum)
