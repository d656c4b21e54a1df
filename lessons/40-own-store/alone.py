# Only n1 executes requests. The other nodes return an error.

def on_message(node, message):
    if node.id != "n1":
        node.reply(message, {"type": "error", "code": 11, "text": "ask n1"})
        return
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
