"""Needs very few messages, but the values arrive after the final reads."""

from faultline import Node


class Broadcast(Node):
    def on_start(self):
        self.seen = set()
        self.new = []

    def on_read(self, msg):
        self.reply(msg, messages=sorted(self.seen))

    def on_broadcast(self, msg):
        self.reply(msg)
        self.send("n1", "collect", message=msg.message)

    def on_collect(self, msg):
        # The first value of a batch starts the timer.
        if not self.new:
            self.after(9, self.flush)
        self.new.append(msg.message)

    def on_news(self, msg):
        self.seen.update(msg.messages)

    def flush(self):
        self.seen.update(self.new)
        self.broadcast("news", messages=self.new)
        self.new = []
