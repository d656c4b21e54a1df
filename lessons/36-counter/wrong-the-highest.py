"""Keeps the highest total, which loses one of two concurrent additions."""

from faultline import Node


class Counter(Node):
    def on_start(self):
        self.disk.setdefault("count", 0)
        self.every(1, self.tell)

    def on_read(self, msg):
        self.reply(msg, value=self.disk["count"])

    def on_add(self, msg):
        self.disk["count"] += msg.delta
        self.reply(msg)

    def tell(self):
        self.broadcast("total", count=self.disk["count"])

    def on_total(self, msg):
        self.disk["count"] = max(msg.count, self.disk["count"])
