"""The count survives a crash, but every node counts 1, 2, 3."""

from faultline import Node


class IdGenerator(Node):
    def on_generate(self, msg):
        count = self.disk.get("count", 0) + 1
        self.disk["count"] = count
        self.reply(msg, id=count)
