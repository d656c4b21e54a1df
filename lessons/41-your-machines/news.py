"""Broadcast by flooding, with retries."""

from faultline import Message, Node


class Broadcaster(Node):
    def on_start(self) -> None:
        self.seen = set()

    def on_read(self, msg: Message) -> None:
        self.reply(msg, messages=sorted(self.seen))

    def on_broadcast(self, msg: Message) -> None:
        self.reply(msg)
        self.learn(msg.message, msg.src)

    def on_news(self, msg: Message) -> None:
        self.reply(msg)
        self.learn(msg.message, msg.src)

    def learn(self, value: int, sender: str) -> None:
        """Store a new value, and forward it to the other neighbours."""
        if value in self.seen:
            return
        self.seen.add(value)
        for neighbour in self.neighbours:
            if neighbour != sender:
                self.tell(neighbour, value)

    def tell(self, neighbour: str, value: int) -> None:
        """Send a value, and retry until it is acknowledged."""
        self.call(
            neighbour,
            "news",
            message=value,
            timeout=1.5,
            on_timeout=lambda: self.tell(neighbour, value),
        )
