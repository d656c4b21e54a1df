# Every fifth count is written down, and a crash forgets those since.
def on_start(node):
    node.state["count"] = node.disk.get("count", 0)

def on_message(node, message):
    node.state["count"] += 1
    count = node.state["count"]
    if count % 5 == 0:
        node.disk["count"] = count
    node.reply(message, {"id": f"{node.id}-{count}"})
