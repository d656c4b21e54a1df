# The request's text is in message.echo.
def on_message(node, message):
    node.reply(message, {"echo": message.echo})
