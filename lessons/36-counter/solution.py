# The table has one count per node, and each node adds only to its own.
def on_start(node):
    node.disk.setdefault("counts", {})
    node.set_timer("tell", 1000)

def on_message(node, message):
    counts = node.disk["counts"]
    if message.type == "read":
        node.reply(message, {"value": sum(counts.values())})
    elif message.type == "add":
        counts[node.id] = counts.get(node.id, 0) + message.delta
        node.reply(message)
    elif message.type == "counts":
        for name, count in message.counts.items():
            counts[name] = max(count, counts.get(name, 0))

def on_timer(node, name):
    node.broadcast({"type": "counts", "counts": node.disk["counts"]})
    node.set_timer("tell", 1000)
