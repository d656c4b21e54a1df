# Each node keeps its own store, with no replication.

def on_message(node, message):
    key = message.key
    held = node.disk.get(key)
    if message.type == "read":
        if held == None:
            node.reply(message, {"type": "error", "code": 20, "text": "no such key"})
        else:
            node.reply(message, {"value": held})
    elif message.type == "write":
        node.disk[key] = message.value
        node.reply(message)
    elif message.type == "cas":
        if held == getattr(message, "from"):
            node.disk[key] = message.to
            node.reply(message)
        else:
            node.reply(message, {"type": "error", "code": 22, "text": "it holds another value"})
