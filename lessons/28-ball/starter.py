# Both nodes run this program.

def on_start(node):
    if node.id == "n1":
        node.send("n2", {"type": "ball"})

def on_message(node, message):
    node.log("I keep the ball")
