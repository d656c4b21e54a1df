"""Throws a new ball every second, whether or not the old one is back."""

from faultline import Node


class Player(Node):
    def on_start(self):
        if self.id == "n1":
            self.throw()
            self.every(1, self.throw)

    def throw(self):
        self.send("n2", "ball")

    def on_ball(self, msg):
        self.send(msg.src, "ball")
