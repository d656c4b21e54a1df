"""Wrong: a read joins a question to the tail that is already in flight."""

import protocol

from faultline import Timeout


class Server(protocol.Server):
    readers = None

    async def on_read(self, msg):
        if not (self.is_ready() and self.has_lease()):
            return
        view, seq = self.disk["view"], len(self.disk["log"])
        if self.pending():
            if self.readers is not None:
                self.readers.append(msg)
                return
            readers = self.readers = []
            tail = self.disk["chain"][-1]
            try:
                seq = (await self.call(tail, "ask", view=view, timeout=2)).seq
            except Timeout:
                return
            finally:
                self.readers = None
            for other in readers:
                self.reply(other, value=self.value_at(seq))
        self.reply(msg, value=self.value_at(seq))

    def on_ask(self, msg):
        """Within one view, the tail's log is a prefix of the asker's."""
        if self.accepts(msg) and self.has_lease():
            self.reply(msg, seq=len(self.disk["log"]))
