# A hundred numbers are few: of a dozen drawn by lot, two are often alike.
def on_message(node, message):
    node.reply(message, {"id": randint(1, 100)})
