# Only one other machine is told.
def on_start(node):
    node.state["seen"] = []

def on_message(node, message):
    if message.type == "broadcast":
        node.reply(message)
        node.state["seen"].append(message.message)
        node.send(node.neighbours[0], {"type": "news", "message": message.message})
    elif message.type == "news":
        node.state["seen"].append(message.message)
    elif message.type == "read":
        node.reply(message, {"messages": node.state["seen"]})
