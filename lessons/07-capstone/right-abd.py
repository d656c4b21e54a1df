"""ABD: a write first asks a quorum for the version, and a read writes back."""

from faultline import get, no_answer, nodes, put, survive

QUORUM = 2


def query(key: str) -> list | None:
    """Return the records that a quorum holds, or None without a quorum."""
    replies = [get(node, key) for node in nodes]
    replies = [reply for reply in replies if reply != no_answer]
    if len(replies) < QUORUM:
        return None
    return [reply for reply in replies if reply is not None]


def store(key: str, value: str, version: int) -> bool:
    return sum(put(node, key, value, version) for node in nodes) >= QUORUM


def write_quorum(key: str, value: str) -> bool:
    records = query(key)
    if records is None:
        return False
    highest = max((record.version for record in records), default=0)
    return store(key, value, highest + 1)


def read_quorum(key: str) -> str | None:
    records = query(key)
    if not records:
        return None
    newest = max(records, key=lambda record: record.version)
    return newest.value if store(key, newest.value, newest.version) else None


survive(write_quorum, read_quorum)
