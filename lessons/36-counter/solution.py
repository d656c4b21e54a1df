from faultline import Node


class Counter(Node):
    """A table with one count per node. Each node adds only to its own."""

    def on_start(self):
        self.disk.setdefault("counts", {})
        self.every(1, self.tell)

    def on_read(self, msg):
        self.reply(msg, value=sum(self.disk["counts"].values()))

    def on_add(self, msg):
        # A request that the network delivers twice must count only once.
        if msg.msg_id > self.disk.get(msg.src, 0):
            self.disk[msg.src] = msg.msg_id
            counts = self.disk["counts"]
            counts[self.id] = counts.get(self.id, 0) + msg.delta
        self.reply(msg)

    def tell(self):
        self.broadcast("counts", counts=self.disk["counts"])

    def on_counts(self, msg):
        counts = self.disk["counts"]
        for name, count in msg.counts.items():
            counts[name] = max(count, counts.get(name, 0))
