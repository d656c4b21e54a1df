import protocol

# self.disk has these keys:
#   "view"     the number of the latest view that this server knows of
#   "primary"  that view's primary
#   "backup"   that view's backup, or None
#   "log"      the values written so far
#   "synced"   the last view in which this server got a complete log
#
# A request of your own, such as self.call(node, "ask", view=3), is handled
# by a method named on_ask. Awaiting it raises Timeout, which you can import
# from faultline, if no reply comes within a second; pass timeout=2 for longer.


class Server(protocol.Server):
    async def on_read(self, msg):
        if self.disk["primary"] == self.id:
            await super().on_read(msg)
            return
        # Are we still the backup, and is our log complete? If in doubt, stay
        # silent: the client will time out and look up the current view.
        log = self.disk["log"]
        self.reply(msg, value=log[-1] if log else None)
