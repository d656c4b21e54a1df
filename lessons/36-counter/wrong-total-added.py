"""Adds the other nodes' totals to its own, again and again."""

from faultline import Node


class Counter(Node):
    def on_start(self):
        self.disk.setdefault("count", 0)
        self.every(2, self.tell)

    def on_read(self, msg):
        self.reply(msg, value=self.disk["count"])

    def on_add(self, msg):
        self.disk["count"] += msg.delta
        self.reply(msg)

    def tell(self):
        self.broadcast("total", count=self.disk["count"])

    def on_total(self, msg):
        self.disk["count"] += msg.count
