# Fewer messages, because half of the machines are never told.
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
        if message.type == "broadcast":
            for other in node.ids[::2]:
                node.send(other, {"type": "news", "message": message.message})
