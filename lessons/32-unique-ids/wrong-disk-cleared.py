"""on_start also runs after a crash, and resets the saved count."""

from faultline import Node


class IdGenerator(Node):
    def on_start(self):
        self.disk["count"] = 0

    def on_generate(self, msg):
        count = self.disk["count"] + 1
        self.disk["count"] = count
        self.reply(msg, id=f"{self.id}-{count}")
