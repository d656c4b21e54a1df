def on_start(node):
    node.state["count"] = 0

def on_message(node, message):
    node.state["count"] += 1
    count = node.state["count"]
    node.reply(message, {"id": f"{node.id}-{count}"})
