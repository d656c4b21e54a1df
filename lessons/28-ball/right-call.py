"""Node n1 treats each throw as a request, and the return as its reply."""

from faultline import Node, Timeout


class Player(Node):
    async def on_start(self):
        while self.id == "n1":
            try:
                await self.call("n2", "ball", timeout=2)
            except Timeout:
                self.log("the ball is lost")

    def on_ball(self, msg):
        self.reply(msg, "ball")
