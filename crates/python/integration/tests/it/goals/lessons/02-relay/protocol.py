"""Node A sends the numbers 1 to 4 to node B."""

from faultline import *

system("Relay", duration=10, latency=0.2)
GAP = param("gap", "Gap", 1.0, between=(0.1, 5), unit="s")


@runs_on("A B")
class Peer(Node):
    def on_start(self):
        self.heard = ""
        if self.id == "A":
            for n in range(1, 5):
                self.after(GAP * n, self.tell, n)

    def tell(self, n):
        self.send("B", "number", n=n)

    def on_number(self, msg):
        self.heard += str(msg.n)

    @command("Raise an error", example="A")
    def explode(self):
        """Stands for a bug in the lesson."""
        raise ValueError("a bug")
