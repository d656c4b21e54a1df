from faultline import Node


class IdGenerator(Node):
    def on_start(self):
        self.count = 0

    def on_generate(self, msg):
        self.count += 1
        self.reply(msg, id=self.count)
