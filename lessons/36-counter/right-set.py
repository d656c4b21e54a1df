"""Every addition has a unique key, and merging is the union of two sets."""

from faultline import Node


class Counter(Node):
    def on_start(self):
        self.disk.setdefault("additions", {})
        self.every(2, self.tell)

    def on_read(self, msg):
        self.reply(msg, value=sum(self.disk["additions"].values()))

    def on_add(self, msg):
        self.disk["additions"][f"{msg.src}-{msg.msg_id}"] = msg.delta
        self.reply(msg)

    def tell(self):
        self.broadcast("merge", additions=self.disk["additions"])

    def on_merge(self, msg):
        self.disk["additions"].update(msg.additions)
