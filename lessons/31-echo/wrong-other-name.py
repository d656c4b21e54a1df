"""Puts the text in a field that the client does not read."""

from faultline import Node


class Echo(Node):
    def on_echo(self, msg):
        self.reply(msg, message=msg.echo)
