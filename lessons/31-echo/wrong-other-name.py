# The right words in a field that the client does not read.
def on_message(node, message):
    node.reply(message, {"message": message.echo})
