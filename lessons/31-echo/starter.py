# The node calls this whenever a message arrives.
def on_message(node, message):
    pass
