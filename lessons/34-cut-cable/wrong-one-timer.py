"""Uses one timer for all values, so only the latest one is retried."""

from faultline import Node


class Broadcast(Node):
    def on_start(self):
        self.seen = set()
        self.retry = None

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
        self.last = msg.message
        self.tell()

    def tell(self):
        for other in self.neighbours:
            self.send(other, "news", message=self.last)
        if self.retry is not None:
            self.retry.cancel()
        self.retry = self.after(2, self.tell)
