# One timer for all values: each new one sets it anew, and only the last is said again.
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
        node.state["last"] = message.message
        tell(node)

def tell(node):
    for other in node.neighbours:
        node.send(other, {"type": "news", "message": node.state["last"]})
    node.set_timer("again", 2000)

def on_timer(node, name):
    tell(node)
