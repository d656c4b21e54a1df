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

# Stores a new value and forwards it to the neighbours.
def learn(node, message):
    if message.message not in node.state["seen"]:
        node.state["seen"].append(message.message)
        for other in node.neighbours:
            if other != message.src:
                node.send(other, {"type": "news", "message": message.message})
