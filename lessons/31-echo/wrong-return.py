"""Returns the text, but only a message reaches the client."""

from faultline import Node


class Echo(Node):
    def on_echo(self, msg):
        return msg.echo
