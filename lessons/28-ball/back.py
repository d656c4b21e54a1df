"""Both nodes run this program."""

from faultline import Node


class Player(Node):
    def on_start(self):
        if self.id == "n1":
            self.send("n2", "ball")

    def on_ball(self, msg):
        self.send(msg.src, "ball")
