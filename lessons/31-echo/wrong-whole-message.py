# The whole letter with its envelope, instead of the words in it.
def on_message(node, message):
    node.reply(message, {"echo": message.body})
