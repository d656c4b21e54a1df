"""Saves only every fifth count, so a crash loses the ones since."""

from faultline import Node


class IdGenerator(Node):
    def on_start(self):
        self.count = self.disk.get("count", 0)

    def on_generate(self, msg):
        self.count += 1
        if self.count % 5 == 0:
            self.disk["count"] = self.count
        self.reply(msg, id=f"{self.id}-{self.count}")
