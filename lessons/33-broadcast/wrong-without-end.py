# Each tells the others whatever it hears, also what all know already: it never ends.
def on_start(node):
    node.state["seen"] = []

def on_message(node, message):
    if message.type == "read":
        node.reply(message, {"messages": node.state["seen"]})
    else:
        if message.type == "broadcast":
            node.reply(message)
        node.state["seen"].append(message.message)
        node.broadcast({"type": "news", "message": message.message})
