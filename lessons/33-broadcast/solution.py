from faultline import Node


class Broadcast(Node):
    def on_start(self):
        self.seen = set()

    def on_read(self, msg):
        self.reply(msg, messages=sorted(self.seen))

    def on_broadcast(self, msg):
        self.reply(msg)
        self.seen.add(msg.message)
        self.broadcast("news", message=msg.message)

    def on_news(self, msg):
        self.seen.add(msg.message)
