# node.disk survives a crash.
def on_message(node, message):
    count = node.disk.get("count", 0) + 1
    node.disk["count"] = count
    node.reply(message, {"id": f"{node.id}-{count}"})
