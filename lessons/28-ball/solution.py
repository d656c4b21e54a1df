# Both nodes run this program.

def on_start(node):
    throw(node)

def throw(node):
    if node.id == "n1":
        node.send("n2", {"type": "ball"})
        node.set_timer("silence", 1000)

def on_message(node, message):
    if node.id == "n1":
        throw(node)
    else:
        node.send("n1", {"type": "ball"})

def on_timer(node, name):
    throw(node)
