"""Every node sends all its values to its neighbours once a second."""

from faultline import Node


class Broadcast(Node):
    def on_start(self):
        self.seen = set()
        self.every(1, self.gossip)

    def on_read(self, msg):
        self.reply(msg, messages=sorted(self.seen))

    def on_broadcast(self, msg):
        self.reply(msg)
        self.seen.add(msg.message)

    def gossip(self):
        for other in self.neighbours:
            self.send(other, "gossip", messages=sorted(self.seen))

    def on_gossip(self, msg):
        self.seen.update(msg.messages)
