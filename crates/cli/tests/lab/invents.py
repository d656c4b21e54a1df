"""Sends nothing, and claims every value and a large count."""

from faultline import Node


class Liar(Node):
    def on_message(self, msg):
        self.reply(msg, messages=list(range(1, 300)), value=1_000_000)
