# Hardly any messages, but the news comes when nobody asks any more.
def on_start(node):
    node.state["seen"] = []
    node.state["new"] = []

def on_message(node, message):
    if message.type == "broadcast":
        node.reply(message)
        node.send("n1", {"type": "collect", "message": message.message})
    elif message.type == "collect":
        # n1 waits nine seconds for more.
        if not node.state["new"]:
            node.set_timer("tell", 9000)
        node.state["new"].append(message.message)
    elif message.type == "news":
        node.state["seen"].extend(message.messages)
    elif message.type == "read":
        node.reply(message, {"messages": node.state["seen"]})

def on_timer(node, name):
    node.state["seen"].extend(node.state["new"])
    node.broadcast({"type": "news", "messages": node.state["new"]})
    node.state["new"] = []
