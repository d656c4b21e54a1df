import protocol

from faultline import Timeout


class Server(protocol.Server):
    async def on_read(self, msg):
        if self.disk["primary"] == self.id:
            await super().on_read(msg)
            return
        view, log = self.disk["view"], self.disk["log"]
        # A new backup may lack writes until the primary's log arrives.
        if self.disk["synced"] != view:
            return
        try:
            await self.call(self.disk["primary"], "ask", view=view, timeout=2)
        except Timeout:
            return
        self.reply(msg, value=log[-1] if log else None)

    def on_ask(self, msg):
        """In this view, all the primary's writes wait for the backup."""
        if msg.view == self.disk["view"]:
            self.reply(msg)
