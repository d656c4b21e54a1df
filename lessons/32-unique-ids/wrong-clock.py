"""Nodes that are asked in the same second return the same ID."""

from faultline import Node


class IdGenerator(Node):
    def on_generate(self, msg):
        self.reply(msg, id=int(self.now))
