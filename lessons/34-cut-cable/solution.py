from faultline import Node, Timeout


class Broadcast(Node):
    def on_start(self):
        self.seen = set()

    def on_read(self, msg):
        self.reply(msg, messages=sorted(self.seen))

    def on_broadcast(self, msg):
        self.reply(msg)
        self.learn(msg)

    def on_news(self, msg):
        self.reply(msg)
        self.learn(msg)

    def learn(self, msg):
        """Store a new value and forward it to the neighbours."""
        if msg.message in self.seen:
            return
        self.seen.add(msg.message)
        for other in self.neighbours:
            if other != msg.src:
                self.spawn(self.deliver(other, msg.message))

    async def deliver(self, other, value):
        """Send a value again and again until it is acknowledged."""
        while True:
            try:
                await self.call(other, "news", message=value, timeout=1.5)
                return
            except Timeout:
                pass
