# The workshop's router. Swap the two lines below and run it again.
# strategy = ModuloStrategy(nodes)
strategy = ConsistentHashingStrategy(nodes)

def get_node(key):
    return strategy.get_node(key)
