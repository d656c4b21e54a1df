"""The client cannot tell which request this response belongs to."""

from faultline import Node


class Echo(Node):
    def on_echo(self, msg):
        self.send(msg.src, "echo_ok", echo=msg.echo)
