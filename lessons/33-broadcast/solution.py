def on_start(node):
    node.state["seen"] = []

def on_message(node, message):
    if message.type == "broadcast":
        node.reply(message)
        node.state["seen"].append(message.message)
        node.broadcast({"type": "news", "message": message.message})
    elif message.type == "news":
        node.state["seen"].append(message.message)
    elif message.type == "read":
        node.reply(message, {"messages": node.state["seen"]})
