"""Node n1 passes every value on to all the others, without batching."""

from faultline import Node


class Hub(Node):
    def on_start(self):
        self.seen = set()

    def on_read(self, msg):
        self.reply(msg, messages=sorted(self.seen))

    def on_broadcast(self, msg):
        self.reply(msg)
        self.send("n1", "news", message=msg.message)

    def on_news(self, msg):
        self.seen.add(msg.message)
        if self.id == "n1":
            self.broadcast("news", message=msg.message)
