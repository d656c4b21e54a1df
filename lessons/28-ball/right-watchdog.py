"""Node n1 checks once a second how long the ball has been away."""

from faultline import Node


class Player(Node):
    def on_start(self):
        if self.id == "n1":
            self.throw()
            self.every(1, self.watch)

    def throw(self):
        self.thrown_at = self.now
        self.send(self.peers[0], "ball")

    def watch(self):
        if self.now - self.thrown_at > 1.5:
            self.throw()

    def on_ball(self, msg):
        self.throw()
