"""A write fails unless all three replicas store it."""

from faultline import get, no_answer, nodes, put, survive

version = 0


def write_quorum(key: str, value: str, w: int = 2) -> bool:
    global version
    version += 1
    return all(put(node, key, value, version) for node in nodes)


def read_quorum(key: str, r: int = 2) -> str | None:
    for node in nodes:
        reply = get(node, key)
        if reply is not None and reply != no_answer:
            return reply.value
    return None


survive(write_quorum, read_quorum)
