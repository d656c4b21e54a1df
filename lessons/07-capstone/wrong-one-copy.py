"""Treats a write as safe once a single replica has it."""

from faultline import get, no_answer, nodes, put, survive

version = 0


def write_quorum(key: str, value: str, w: int = 2) -> bool:
    global version
    version += 1
    return any(put(node, key, value, version) for node in nodes)


def read_quorum(key: str, r: int = 2) -> str | None:
    replies = [get(node, key) for node in nodes]
    replies = [reply for reply in replies if reply != no_answer]
    records = [reply for reply in replies if reply is not None]
    if len(replies) < r or not records:
        return None
    return max(records, key=lambda record: record.version).value


survive(write_quorum, read_quorum)
