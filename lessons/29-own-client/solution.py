from faultline import Node


class Shop(Node):
    # The client, n1, places ten orders. Edit these four methods.

    def begin(self):
        self.number = 1
        self.gateway = "n2"
        self.order()

    def order(self):
        if self.number <= 10:
            self.send(self.gateway, "order", number=self.number)
            self.timer = self.after(2, self.silence)

    def answered(self, msg):
        if msg.number == self.number:
            self.timer.cancel()
            self.number += 1
            self.order()

    def silence(self):
        self.gateway = "n3" if self.gateway == "n2" else "n2"
        self.order()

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
