import protocol
from protocol import LEASE, WORK

from faultline import Timeout


class Client(protocol.Client):
    async def work(self):
        # Several attempts fit into one lease, so a lost message does no harm.
        timer = self.every(LEASE / 5, self.renew)
        await self.sleep(WORK)
        timer.cancel()

    async def renew(self):
        # Count from the request, so that our lease ends before Lock's does.
        asked = self.now
        try:
            reply = await self.call("Lock", "renew", token=self.token)
        except Timeout:
            return
        if reply.type == "grant":
            self.expiry = asked + LEASE
