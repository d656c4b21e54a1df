# The client cannot tell which question this answers.
def on_message(node, message):
    node.send(message.src, {"type": "echo_ok", "echo": message.echo})
