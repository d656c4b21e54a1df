"""Retries only once, while the network is still partitioned."""

from faultline import Node


class Broadcast(Node):
    def on_start(self):
        self.seen = set()

    def on_read(self, msg):
        self.reply(msg, messages=sorted(self.seen))

    def on_broadcast(self, msg):
        self.reply(msg)
        self.learn(msg)

    def on_news(self, msg):
        self.learn(msg)

    def learn(self, msg):
        if msg.message in self.seen:
            return
        self.seen.add(msg.message)
        self.tell(msg.message)
        self.after(0.5, self.tell, msg.message)

    def tell(self, value):
        for other in self.neighbours:
            self.send(other, "news", message=value)
