"""Every node runs this program. It records and logs what it receives."""

from faultline import Message, Node


class Listener(Node):
    def on_start(self) -> None:
        self.heard = []

    def on_message(self, msg: Message) -> None:
        """Handle any message that has no on_<type> method of its own."""
        self.heard.append(msg.type)
        self.log(f"{msg.src}: {msg.type}")
