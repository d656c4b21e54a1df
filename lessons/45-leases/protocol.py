"""Two clients take turns to update a file, under leases from a lock service."""

from faultline import *

system(
    "Leases", duration=40, latency=0.3, links="A-Lock B-Lock A-Store B-Store"
)
FENCING = param("fencing", "Fencing", True, help="Storage rejects old tokens.")
LEASE = param("lease", "Lease", 5.0, (1, 20), unit="s", help="Its duration.")
WORK = param("work", "Job", 1.5, (0.1, 10), unit="s", help="Time per update.")
EXPIRES = param("expires", "Expiry", True, help="A plain lock has none.")
scenario("Normal operation")
scenario("The holder crashes", "2s crash A")
scenario("A late write is fenced off", "3s pause A", "11s resume A")
scenario("A late write gets in", "3s pause A", "11s resume A", fencing=False)
LEASE = LEASE if EXPIRES else 3600
COLOURS = {"A": "blue", "B": "green"}


@runs_on("A B", shape="client", at=[(0, 0.1), (0, 0.9)])
class Client(Node):
    def on_start(self):
        self.phase, self.token, self.expiry = "Waiting", None, 0
        self.after(self.ids.index(self.id), self.take_turn)

    async def take_turn(self):
        try:
            asked = self.now  # The lease cannot begin before we ask for it.
            reply = await self.call("Lock", "acquire", timeout=2)
            if reply.type == "grant":
                self.token, self.expiry = reply.token, asked + LEASE
                await self.update_file()
                self.send("Lock", "release", token=self.token)
        except Timeout:
            pass  # Any lease that we hold will expire.
        self.after(3 if self.token else 1, self.take_turn)
        self.phase, self.token = "Waiting", None

    async def update_file(self):
        self.phase = "Working"
        reply = await self.call("Store", "read", token=self.token, timeout=2)
        if reply.type == "read_ok":
            await self.work()
            if self.now < self.expiry:
                self.phase = "Lease checked"
                await self.sleep(0.6)  # No program can check and act at once.
                self.phase = "Writing"
                file = [*reply.file, f"{self.id}{self.token}"]
                await self.call(
                    "Store", "write", token=self.token, file=file, timeout=2
                )

    async def work(self):
        await self.sleep(WORK)

    def show(self):
        colour = COLOURS[self.id]
        left = self.token and Countdown(self.expiry, LEASE, colour)
        return Card(self.phase, colour=colour, lease=left, token=self.token)


@runs_on("Lock", shape="box", at=[(1, 0.1)], fixed=True)
class Lock(Node):
    def on_start(self):
        # A lease from before a crash may still be running, so wait it out.
        self.timer, self.expiry = self.after(LEASE, self.free), self.now + LEASE

    def on_acquire(self, msg):
        if self.disk.get("holder"):
            return self.reply(msg, "busy")
        self.disk.update(holder=msg.src, token=self.disk.get("token", 0) + 1)
        self.record("lease", holder=msg.src)
        self.grant(msg)

    def on_renew(self, msg):
        if self.disk.get("holder") and msg.token == self.disk["token"]:
            return self.grant(msg)
        self.reply(msg, "refuse")

    def on_release(self, msg):
        if msg.token == self.disk.get("token"):
            self.free()

    def grant(self, msg):
        self.timer.restart(LEASE)
        if not EXPIRES:
            self.timer.cancel()
        self.expiry = self.now + LEASE
        self.reply(msg, "grant", token=self.disk["token"])

    @command("Revoke the lease", example="Lock")
    def free(self):
        """Ends the current lease, without telling its holder."""
        self.timer.cancel()
        self.disk["holder"] = None
        self.record("free")

    def show(self):
        holder = self.disk.get("holder")
        left = holder and Countdown(self.expiry, LEASE, COLOURS[holder])
        return Card(holder=holder and Chip(holder, COLOURS[holder]), lease=left)


@runs_on("Store", shape="storage", at=[(1, 0.9)], fixed=True)
class Store(Node):
    def on_read(self, msg):
        if self.passes_fence(msg):
            self.reply(msg, file=self.disk.get("file", []))

    def on_write(self, msg):
        if self.passes_fence(msg):
            self.disk["file"] = msg.file
            self.record("write", token=msg.token, entry=msg.file[-1])
            self.reply(msg)

    def passes_fence(self, msg):
        if FENCING and msg.token < self.disk.get("fence", 0):
            self.reply(msg, "reject", token=msg.token)
            return False
        self.disk["fence"] = max(msg.token, self.disk.get("fence", 0))
        return True

    def show(self):
        file = [Chip(e, COLOURS[e[0]]) for e in self.disk.get("file", [])]
        return Card(file=file, fence=self.disk.get("fence"))


@invariant(survives="pause latency clock crash partition loss duplicate offset")
def no_stale_write(cluster):
    """Storage never accepts an older token, and never loses an update."""
    writes, file = cluster.events("write"), cluster["Store"].disk.get("file")
    for old, new in zip(writes, writes[1:], strict=False):
        assert new.token >= old.token, f"{new.entry} overwrote {old.entry}."
        assert old.entry in (file or []), f"{old.entry} has been lost."


@metric
def updates(cluster):
    """Entries in the file."""
    return len(cluster["Store"].disk.get("file", []))


@metric
def rejected(cluster):
    """Requests that storage has fenced off."""
    return len(cluster.sent("reject"))


@results
def summary(cluster):
    chart, ends = Timeline(["Lock", "A", "B", "Store"], 16), {}
    kinds = "lease", "free", "pause", "resume", "crash", "restart"
    for e in reversed(cluster.events(*kinds)):
        span = e.node, e.time, ends.get(e.node)
        if e.kind == "lease":
            chart.span(*span, e.holder, COLOURS[e.holder])
        elif e.kind in ("pause", "crash"):
            chart.span(*span, e.kind, "grey", solid=False)
        ends[e.node] = e.time
    for e in cluster.received("write"):
        chart.arrow(e.src, e.cause.time, e.dest, e.time, COLOURS[e.src])
    for e in cluster.events("write"):
        chart.mark("Store", e.time, e.entry, COLOURS[e.entry[0]])
    for e in cluster.sent("reject"):
        chart.mark("Store", e.time, f"{e.dest}{e.token}", "bad", solid=False)
    written = len({e.entry for e in cluster.events("write")})
    return [Figure(f"{updates(cluster)} of {written}", "updates kept"), chart]
