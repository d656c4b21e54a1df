# The time tells one second from the next, but not one machine from the other.
def on_message(node, message):
    node.reply(message, {"id": int(node.now_ms / 1000)})
