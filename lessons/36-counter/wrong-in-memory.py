"""After a crash, its own count restarts below what the others remember."""

from faultline import Node


class Counter(Node):
    def on_start(self):
        self.counts = {}
        self.every(1, self.tell)

    def on_read(self, msg):
        self.reply(msg, value=sum(self.counts.values()))

    def on_add(self, msg):
        counts = self.counts
        counts[self.id] = counts.get(self.id, 0) + msg.delta
        self.reply(msg)

    def tell(self):
        self.broadcast("counts", counts=self.counts)

    def on_counts(self, msg):
        counts = self.counts
        for name, count in msg.counts.items():
            counts[name] = max(count, counts.get(name, 0))
