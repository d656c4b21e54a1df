"""Overwrites instead of merging, so an old table undoes newer additions."""

from faultline import Node


class Counter(Node):
    def on_start(self):
        self.disk.setdefault("counts", {})
        self.every(0.5, self.tell)

    def on_read(self, msg):
        self.reply(msg, value=sum(self.disk["counts"].values()))

    def on_add(self, msg):
        counts = self.disk["counts"]
        counts[self.id] = counts.get(self.id, 0) + msg.delta
        self.reply(msg)

    def tell(self):
        self.broadcast("counts", counts=self.disk["counts"])

    def on_counts(self, msg):
        self.disk["counts"].update(msg.counts)
