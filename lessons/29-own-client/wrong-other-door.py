# The client, n1, has ten orders. This part is yours.

def begin(node):
    node.state["number"] = 1
    order(node)

def order(node):
    if node.state["number"] <= 10:
        node.send("n3", {"type": "order", "number": node.state["number"]})

def answered(node, message):
    node.state["number"] += 1
    order(node)

def silence(node):
    node.log("nobody answers")

# The rest is right as it is: n2 and n3 are doors, and n4 keeps the orders.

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
