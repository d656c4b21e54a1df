# Every node runs this program. So far it only records and logs what it receives.

def on_start(node):
    node.state["heard"] = []

def on_message(node, message):
    node.state["heard"].append(message.type)
    node.log(f"{message.src}: {message.type}")

def on_timer(node, name):
    node.log(f"{name} is due")
