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
        """Store a new value and forward it to the neighbours."""
        if msg.message in self.seen:
            return
        self.seen.add(msg.message)
        for other in self.neighbours:
            if other != msg.src:
                self.send(other, "news", message=msg.message)
