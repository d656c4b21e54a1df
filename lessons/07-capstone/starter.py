"""A store that uses only the first of the three replicas in nodes."""

from faultline import get, no_answer, nodes, put, survive


def write_quorum(key: str, value: str, w: int = 2) -> bool:
    """Return True if the write succeeded."""
    # put returns True if the replica stored the value in time.
    return put(nodes[0], key, value, version=1)


def read_quorum(key: str, r: int = 2) -> str | None:
    """Return the latest value, or None."""
    # get returns a record with .value and .version, None if the replica
    # lacks the key, or no_answer after a timeout.
    reply = get(nodes[0], key)
    if reply is None or reply == no_answer:
        return None
    return reply.value


survive(write_quorum, read_quorum)
