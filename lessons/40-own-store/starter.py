from faultline import Node


class Store(Node):
    """Each node keeps its own store, with no replication."""

    def on_read(self, msg):
        if msg.key in self.disk:
            self.reply(msg, value=self.disk[msg.key])
        else:
            self.reply(msg, "error", code=20, text="no such key")

    def on_write(self, msg):
        self.disk[msg.key] = msg.value
        self.reply(msg)

    def on_cas(self, msg):
        if self.disk.get(msg.key) == msg["from"]:
            self.disk[msg.key] = msg.to
            self.reply(msg)
        else:
            self.reply(msg, "error", code=22, text="it holds another value")
