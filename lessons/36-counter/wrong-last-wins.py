# Takes the numbers as they come: an old table takes back what a machine has counted since.
def on_start(node):
    node.disk.setdefault("counts", {})
    node.set_timer("tell", 500)

def on_message(node, message):
    counts = node.disk["counts"]
    if message.type == "read":
        node.reply(message, {"value": sum(counts.values())})
    elif message.type == "add":
        counts[node.id] = counts.get(node.id, 0) + message.delta
        node.reply(message)
    elif message.type == "counts":
        counts.update(message.counts)

def on_timer(node, name):
    node.broadcast({"type": "counts", "counts": node.disk["counts"]})
    node.set_timer("tell", 500)
