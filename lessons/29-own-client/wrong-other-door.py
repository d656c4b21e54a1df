"""Always uses the other gateway, which can crash too."""

from faultline import Node


class Shop(Node):
    # The client, n1, places ten orders. Edit these four methods.

    def begin(self):
        self.number = 1
        self.order()

    def order(self):
        if self.number <= 10:
            self.send("n3", "order", number=self.number)

    def answered(self, msg):
        self.number += 1
        self.order()

    def silence(self):
        self.log("nobody answers")

    # Leave the rest unchanged: n2 and n3 are gateways, and n4 is the server.

    def on_start(self):
        if self.id == "n1":
            self.begin()
        elif self.id == "n4":
            self.orders = []

    def on_order(self, msg):
        if self.id == "n4":
            if msg.number not in self.orders:
                self.orders.append(msg.number)
            self.send(msg.src, "done", number=msg.number)
        else:
            self.send("n4", "order", number=msg.number)

    def on_done(self, msg):
        if self.id == "n1":
            self.answered(msg)
        else:
            self.send("n1", "done", number=msg.number)
