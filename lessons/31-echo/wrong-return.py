# What a function returns stays on the machine: only a message gets out.
def on_message(node, message):
    return message.echo
