# Says it once more after half a second, when the cable is still broken, and then no more.
def on_start(node):
    node.state["seen"] = []

def on_message(node, message):
    if message.type == "broadcast":
        node.reply(message)
        learn(node, message)
    elif message.type == "news":
        learn(node, message)
    elif message.type == "read":
        node.reply(message, {"messages": node.state["seen"]})

def learn(node, message):
    if message.message not in node.state["seen"]:
        node.state["seen"].append(message.message)
        tell(node, message.message)
        node.set_timer(str(message.message), 500)

def tell(node, value):
    for other in node.neighbours:
        node.send(other, {"type": "news", "message": value})

def on_timer(node, name):
    tell(node, int(name))
