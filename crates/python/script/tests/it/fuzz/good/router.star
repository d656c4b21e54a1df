strategy = ConsistentHashingStrategy(nodes, virtual_nodes=20)
other = ModuloStrategy(["a", "b"], hash=lambda key: len(key))
moved = {"count": 0}

def get_node(key):
    node = strategy.get_node(key)
    if node != other.get_node(key):
        moved["count"] += 1
    return node

def hash(key):
    return [get_node(key), f"{key}: {moved['count']}"]
