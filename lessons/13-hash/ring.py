"""Consistent hashing, written out. It matches the built-in ring."""

import bisect
import hashlib

from faultline import nodes


def position(name: str) -> int:
    """Return the place of a key or a virtual node on the ring."""
    return int(hashlib.sha256(name.encode()).hexdigest(), 16)


class HashRing:
    def __init__(self, nodes: list[str], virtual_nodes: int = 100) -> None:
        self.owners = {
            position(f"{node}-{i}"): node
            for node in nodes
            for i in range(virtual_nodes)
        }
        self.points = sorted(self.owners)

    def get_node(self, key: str) -> str:
        """Return the owner of the next point clockwise from the key."""
        index = bisect.bisect(self.points, position(key))
        # After the last point, the ring wraps around to the first.
        return self.owners[self.points[index % len(self.points)]]


ring = HashRing(nodes)


def get_node(key: str) -> str:
    return ring.get_node(key)
