"""Both nodes run this program."""

from faultline import Node


class Player(Node):
    def on_start(self):
        if self.id == "n1":
            self.throw()

    def throw(self):
        """Send the ball, and send another if it is not back in a second."""
        self.send("n2", "ball")
        self.timer = self.after(1, self.throw)

    def on_ball(self, msg):
        if self.id == "n1":
            self.timer.cancel()
            self.throw()
        else:
            self.send(msg.src, "ball")
