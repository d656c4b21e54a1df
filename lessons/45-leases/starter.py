import protocol
from protocol import LEASE, WORK

# self.token is the lease's token, and self.expiry is its end on our clock.
# After work() returns, the client writes only if self.now < self.expiry.
# In this protocol self.now is the monotonic clock, which never jumps.
#
# await self.call("Lock", "renew", token=self.token) returns a message whose
# type is "grant" (the lock service has restarted the lease) or "refuse" (the
# lease is gone). It raises Timeout after a second without a reply; to catch
# that, add: from faultline import Timeout
#
# self.every(seconds, method) returns a timer, which has cancel(). The method
# may be async.


class Client(protocol.Client):
    async def work(self):
        self.log(f"A job of {WORK} s, under a lease of {LEASE} s")
        await self.sleep(WORK)
