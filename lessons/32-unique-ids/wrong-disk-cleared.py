# on_start runs after a crash as well, and wipes out what the disk has kept.
def on_start(node):
    node.disk["count"] = 0

def on_message(node, message):
    node.disk["count"] += 1
    count = node.disk["count"]
    node.reply(message, {"id": f"{node.id}-{count}"})
