"""Unique IDs: the node's own id, and a count that survives a crash."""

from faultline import Message, Node


class IdGenerator(Node):
    def on_generate(self, msg: Message) -> None:
        count = self.disk.get("count", 0) + 1
        self.disk["count"] = count
        self.reply(msg, id=f"{self.id}-{count}")
