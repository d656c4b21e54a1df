# An answer, but to nobody's question in particular.
def on_message(node, message):
    node.reply(message, {"echo": "hello"})
