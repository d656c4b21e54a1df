"""Sends back the whole message instead of its text."""

from faultline import Node


class Echo(Node):
    def on_echo(self, msg):
        self.reply(msg, echo=msg.body)
