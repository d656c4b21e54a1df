# The client, n1, places ten orders. Edit these four functions.

def begin(node):
    node.state["number"] = 1
    node.state["gateway"] = "n2"
    order(node)

def order(node):
    if node.state["number"] <= 10:
        node.send(node.state["gateway"], {"type": "order", "number": node.state["number"]})
        node.set_timer("silence", 5000)

def answered(node, message):
    if message.number == node.state["number"]:
        node.cancel_timer("silence")
        node.state["number"] += 1
        order(node)

def silence(node):
    node.state["gateway"] = "n3" if node.state["gateway"] == "n2" else "n2"
    order(node)

# Leave the rest unchanged: n2 and n3 are gateways, and n4 stores the orders.

def on_start(node):
    if node.id == "n1":
        begin(node)
    elif node.id == "n4":
        node.state["orders"] = []

def on_message(node, message):
    if node.id == "n1":
        answered(node, message)
    elif node.id == "n4":
        if message.number not in node.state["orders"]:
            node.state["orders"].append(message.number)
        node.send(message.src, {"type": "done", "number": message.number})
    elif message.type == "order":
        node.send("n4", message)
    else:
        node.send("n1", message)

def on_timer(node, name):
    silence(node)
