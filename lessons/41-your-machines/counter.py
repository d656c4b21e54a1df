"""A grow-only counter: one count per node, and each adds only to its own."""

from faultline import Message, Node


class Counter(Node):
    def on_start(self) -> None:
        self.disk.setdefault("counts", {})
        self.every(1, self.gossip)

    def on_read(self, msg: Message) -> None:
        self.reply(msg, value=sum(self.disk["counts"].values()))

    def on_add(self, msg: Message) -> None:
        # A request that the network delivers twice must count only once.
        if msg.msg_id > self.disk.get(msg.src, 0):
            self.disk[msg.src] = msg.msg_id
            counts = self.disk["counts"]
            counts[self.id] = counts.get(self.id, 0) + msg.delta
        self.reply(msg)

    def gossip(self) -> None:
        self.broadcast("counts", counts=self.disk["counts"])

    def on_counts(self, msg: Message) -> None:
        """Merge another node's counts. The higher count is the newer one."""
        counts = self.disk["counts"]
        for node, count in msg.counts.items():
            counts[node] = max(count, counts.get(node, 0))
