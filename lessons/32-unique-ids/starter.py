def on_start(node):
    node.state["count"] = 0

def on_message(node, message):
    node.state["count"] += 1
    node.reply(message, {"id": node.state["count"]})
