# Each try has a number of its own, so an order that was done is done again.

def begin(node):
    node.state["number"] = 1
    node.state["left"] = 10
    node.state["door"] = "n2"
    order(node)

def order(node):
    if node.state["left"] > 0:
        node.send(node.state["door"], {"type": "order", "number": node.state["number"]})
        node.set_timer("silence", 5000)

def answered(node, message):
    node.state["left"] -= 1
    node.state["number"] += 1
    order(node)

def silence(node):
    node.state["number"] += 1
    node.state["door"] = "n3" if node.state["door"] == "n2" else "n2"
    order(node)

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
