"""Sets a timer only for the first throw, but a later one is lost."""

from faultline import Node


class Player(Node):
    def on_start(self):
        if self.id == "n1":
            self.throw()
            self.timer = self.after(1, self.throw)

    def throw(self):
        self.send("n2", "ball")

    def on_ball(self, msg):
        if self.id == "n1":
            self.timer.cancel()
        self.send(msg.src, "ball")
