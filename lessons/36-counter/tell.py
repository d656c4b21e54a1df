def on_start(node):
    node.state["count"] = 0

def on_message(node, message):
    if message.type == "read":
        node.reply(message, {"value": node.state["count"]})
    elif message.type == "add":
        node.state["count"] += message.delta
        node.reply(message)
        node.broadcast({"type": "more", "delta": message.delta})
    elif message.type == "more":
        node.state["count"] += message.delta
