# It survives a crash, but three machines still count alike.
def on_message(node, message):
    count = node.disk.get("count", 0) + 1
    node.disk["count"] = count
    node.reply(message, {"id": count})
