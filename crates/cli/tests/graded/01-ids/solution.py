from faultline import Node


class IdGenerator(Node):
    def on_generate(self, msg):
        # Unlike an attribute, self.disk survives a crash.
        count = self.disk.get("count", 0) + 1
        self.disk["count"] = count
        self.reply(msg, id=f"{self.id}-{count}")
