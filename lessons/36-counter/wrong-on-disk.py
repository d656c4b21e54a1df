"""The count survives a crash, but the dropped additions are still lost."""

from faultline import Node


class Counter(Node):
    def on_start(self):
        self.disk.setdefault("count", 0)

    def on_read(self, msg):
        self.reply(msg, value=self.disk["count"])

    def on_add(self, msg):
        self.disk["count"] += msg.delta
        self.reply(msg)
        self.broadcast("more", delta=msg.delta)

    def on_more(self, msg):
        self.disk["count"] += msg.delta
