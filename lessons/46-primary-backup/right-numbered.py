import protocol

from faultline import Message


class Server(protocol.Server):
    def on_start(self) -> None:
        super().on_start()
        self.waiting = {}

    async def on_read(self, msg: Message) -> None:
        view, primary = self.disk["view"], self.disk["primary"]
        if primary == self.id:
            await super().on_read(msg)
        elif self.disk["synced"] == view:
            # The counter is on disk, since a reply can arrive after a restart.
            number = self.disk["asked"] = self.disk.get("asked", 0) + 1
            self.waiting[number] = msg, self.disk["log"]
            self.send(primary, "ask", view=view, number=number)

    def on_ask(self, msg: Message) -> None:
        if msg.view == self.disk["view"]:
            self.send(msg.src, "confirm", number=msg.number)

    def on_confirm(self, msg: Message) -> None:
        if msg.number in self.waiting:
            read, log = self.waiting.pop(msg.number)
            self.reply(read, value=log[-1] if log else None)
