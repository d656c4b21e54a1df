"""The workshop's router. Make get_node use modulo, and run it again."""

from faultline import ConsistentHashingStrategy, ModuloStrategy, nodes

modulo = ModuloStrategy(nodes)
ring = ConsistentHashingStrategy(nodes)


def get_node(key: str) -> str:
    return ring.get_node(key)
