# Each tells two neighbours drawn by lot: cheap, and some machines are never told.
def on_start(node):
    node.state["seen"] = []

def on_message(node, message):
    if message.type == "broadcast":
        node.reply(message)
        learn(node, message)
    elif message.type == "news":
        learn(node, message)
    elif message.type == "read":
        node.reply(message, {"messages": node.state["seen"]})

def learn(node, message):
    if message.message not in node.state["seen"]:
        node.state["seen"].append(message.message)
        for turn in range(2):
            node.send(choice(node.neighbours), {"type": "news", "message": message.message})
