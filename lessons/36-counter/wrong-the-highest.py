# Each tells its total, and the highest wins: two that add at the same time lose one of both.
def on_start(node):
    node.disk.setdefault("count", 0)
    node.set_timer("tell", 1000)

def on_message(node, message):
    if message.type == "read":
        node.reply(message, {"value": node.disk["count"]})
    elif message.type == "add":
        node.disk["count"] += message.delta
        node.reply(message)
    elif message.type == "total":
        node.disk["count"] = max(message.count, node.disk["count"])

def on_timer(node, name):
    node.broadcast({"type": "total", "count": node.disk["count"]})
    node.set_timer("tell", 1000)
