"""A node saves only its own count, and polls the others for theirs."""

from faultline import Node


class Counter(Node):
    def on_start(self):
        self.others = dict.fromkeys(self.peers, 0)
        self.disk.setdefault("own", 0)
        self.every(1, self.broadcast, "poll")

    def on_read(self, msg):
        self.reply(msg, value=self.disk["own"] + sum(self.others.values()))

    def on_add(self, msg):
        self.disk["own"] += msg.delta
        self.reply(msg)

    def on_poll(self, msg):
        self.reply(msg, own=self.disk["own"])

    def on_poll_ok(self, msg):
        self.others[msg.src] = max(msg.own, self.others[msg.src])
