"""Uses quorums, but cannot tell which value is newer."""

from faultline import get, no_answer, nodes, put, survive


def write_quorum(key: str, value: str, w: int = 2) -> bool:
    acks = sum(put(node, key, value, version=1) for node in nodes)
    return acks >= w


def read_quorum(key: str, r: int = 2) -> str | None:
    replies = [get(node, key) for node in nodes]
    replies = [reply for reply in replies if reply != no_answer]
    records = [reply for reply in replies if reply is not None]
    if len(replies) < r or not records:
        return None
    return max(records, key=lambda record: record.version).value


survive(write_quorum, read_quorum)
