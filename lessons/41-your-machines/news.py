def on_start(node):
    node.state["seen"] = []

def on_message(node, message):
    if message.type == "broadcast":
        node.reply(message)
        learn(node, message)
    elif message.type == "news":
        node.reply(message, {"message": message.message})
        learn(node, message)
    elif message.type == "news_ok":
        node.cancel_timer(f"{message.src} {message.message}")
    elif message.type == "read":
        node.reply(message, {"messages": node.state["seen"]})

# Stores a new value and forwards it to the neighbours.
def learn(node, message):
    if message.message not in node.state["seen"]:
        node.state["seen"].append(message.message)
        for other in node.neighbours:
            if other != message.src:
                tell(node, other, message.message)

# Sends a value, and retries until news_ok cancels the timer.
def tell(node, other, value):
    node.send(other, {"type": "news", "message": value})
    node.set_timer(f"{other} {value}", 1500)

def on_timer(node, name):
    other, value = name.split()
    tell(node, other, int(value))
