from faultline import Node


class Counter(Node):
    def on_start(self):
        self.count = 0

    def on_read(self, msg):
        self.reply(msg, value=self.count)

    def on_add(self, msg):
        self.count += msg.delta
        self.reply(msg)
        self.broadcast("more", delta=msg.delta)

    def on_more(self, msg):
        self.count += msg.delta
