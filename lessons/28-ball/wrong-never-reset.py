# It throws another one each second, whether the ball is back or not.

def on_start(node):
    if node.id == "n1":
        node.send("n2", {"type": "ball"})
        node.set_timer("again", 1000)

def on_message(node, message):
    node.send(message.src, {"type": "ball"})

def on_timer(node, name):
    node.send("n2", {"type": "ball"})
    node.set_timer("again", 1000)
