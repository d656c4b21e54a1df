"""Among a dozen random numbers up to 100, two are often equal."""

from faultline import Node, randint


class IdGenerator(Node):
    def on_generate(self, msg):
        self.reply(msg, id=randint(1, 100))
