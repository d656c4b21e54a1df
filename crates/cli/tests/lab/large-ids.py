"""IDs of 122 random bits."""

from faultline import Node, randint


class IdGenerator(Node):
    def on_generate(self, msg):
        self.reply(msg, id=randint(0, 1 << 122))
