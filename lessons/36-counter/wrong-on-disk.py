# The count survives the crash. What the others said while the machine was down does not reach it.
def on_start(node):
    node.disk.setdefault("count", 0)

def on_message(node, message):
    if message.type == "read":
        node.reply(message, {"value": node.disk["count"]})
    elif message.type == "add":
        node.disk["count"] += message.delta
        node.reply(message)
        node.broadcast({"type": "more", "delta": message.delta})
    elif message.type == "more":
        node.disk["count"] += message.delta
