"""Sends the same response to every request."""

from faultline import Node


class Echo(Node):
    def on_echo(self, msg):
        self.reply(msg, echo="hello")
