# Each adds the totals that it is told, again and again.
def on_start(node):
    node.disk.setdefault("count", 0)
    node.set_timer("tell", 2000)

def on_message(node, message):
    if message.type == "read":
        node.reply(message, {"value": node.disk["count"]})
    elif message.type == "add":
        node.disk["count"] += message.delta
        node.reply(message)
    elif message.type == "total":
        node.disk["count"] += message.count

def on_timer(node, name):
    node.broadcast({"type": "total", "count": node.disk["count"]})
    node.set_timer("tell", 2000)
