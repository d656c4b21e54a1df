# The timer is set once, and the ball is lost later.

def on_start(node):
    if node.id == "n1":
        node.send("n2", {"type": "ball"})
        node.set_timer("again", 1000)

def on_message(node, message):
    node.cancel_timer("again")
    node.send(message.src, {"type": "ball"})

def on_timer(node, name):
    node.send("n2", {"type": "ball"})
