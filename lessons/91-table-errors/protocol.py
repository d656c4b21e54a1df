"""A table store: three zones of storage servers and a metadata service.

A storage server may serve customers only while it is sure of its membership,
the list of partitions that it holds. One node stands for a zone of servers,
and one message for a second's worth of requests.
"""

from faultline import *

system(
    "Table store",
    duration=105,
    latency=0.12,
    speed=3,
    links="Users-A Users-B Users-C A-Meta B-Meta C-Meta Ops-Meta",
)
SERVERS = param("servers", "Metadata servers", 2, between=(1, 10))
PLACES = param("places", "Queue per server", 150, between=(1, 1000))
DELAY = param("delay", "Mean wait to ask again", 0.0, between=(0, 60), unit="s")
SIZE = param("size", "Membership size (MB)", 3, between=(1, 5))
scenario("A quiet night")
scenario("Zone A is briefly cut off", "15s partition A", "19s heal")
scenario("Zone A stays cut off", "15s partition A")
sample_every(1)

FLEET = 300  # storage servers in a zone
DEMAND = 2000  # customer requests a second, for each zone
CHECK_EVERY = 30  # mean seconds between one server's membership checks
TIMEOUT = 2  # seconds
THROUGHPUT = 90  # megabytes of memberships a second, for each metadata server
BOOT = 3  # seconds that any server takes to start
SETTINGS = {"checks": "on", "timeout": TIMEOUT, "admitted": 100}


@runs_on("Users", shape="client", at=[(0, 0.5)], reliable=True)
class Customers(Node):
    """Sends steady traffic, whatever becomes of it."""

    def on_start(self) -> None:
        self.pending = Pending(self)
        self.sent = self.served = self.refused = self.unanswered = 0
        self.after(0.95, self.tick)

    def tick(self) -> None:
        self.after(1, self.tick)
        for zone, count in self.pending.expire():
            self.unanswered += count
            self.log(f"ERROR no response from zone {zone}")
        for zone in Zone.names:
            count = poisson(DEMAND)
            self.sent += count
            ticket = self.pending.add(count, 1, zone)
            self.send(zone, "request", count=count, ticket=ticket)

    def on_request_ok(self, msg: Message) -> None:
        self.served += self.pending.answer(msg.ticket, msg.served)
        self.refused += self.pending.answer(msg.ticket, msg.refused)

    def show(self) -> Look:
        return Look(name="Customers", crowd=True, timer=False, side="below")


@runs_on("A B C", shape="storage", at=[(0.34, 0), (0.34, 0.5), (0.34, 1)])
class Zone(Node):
    """Storage servers, counted by what they are doing."""

    def on_start(self) -> None:
        self.settings = self.disk.get("settings", SETTINGS)
        self.pending = Pending(self)
        # Servers in service, and those of them that are not asking anything.
        self.serving = self.settled = FLEET
        # Servers out of service that have yet to ask again.
        self.waiting = 0
        self.heard_at = self.ready_at = self.now
        self.ticks = self.replies = self.confirmed = self.timeouts = 0
        if "settings" in self.disk:
            self.reboot()
        self.disk["settings"] = self.settings
        self.after(0.29 + 0.33 * self.ids.index(self.id), self.tick)

    def on_request(self, msg: Message) -> None:
        if self.now - self.heard_at > 2.5:
            # Partitions may have moved while the zone was out of touch.
            self.log("network is back; confirming all memberships")
            self.check(self.settled)
        self.heard_at = self.now
        share = self.serving / FLEET * self.settings["admitted"] / 100
        served = binomial(msg.count, share)
        refused = msg.count - served
        self.reply(msg, ticket=msg.ticket, served=served, refused=refused)

    def tick(self) -> None:
        self.after(1, self.tick)
        for was_serving, count in self.pending.expire():
            self.timeouts += count
            self.waiting += count
            if was_serving:
                self.serving -= count
        self.check(
            binomial(self.settled, 1 / CHECK_EVERY),
            binomial(self.waiting, 1 / (1 + DELAY)),
        )
        self.ticks += 1
        if self.ticks % 5 == 0:
            self.report()

    def check(self, routine: int, again: int = 0) -> None:
        """Asks for the memberships of servers in and out of service."""
        if self.settings["checks"] == "off" or self.now < self.ready_at:
            return
        self.settled -= routine
        self.waiting -= again
        timeout = self.settings["timeout"]
        groups = [
            [is_serving, count, self.pending.add(count, timeout, is_serving)]
            for is_serving, count in ((True, routine), (False, again))
            if count
        ]
        if groups:
            self.send("Meta", "check", groups=groups)

    def on_membership(self, msg: Message) -> None:
        count = self.pending.answer(msg.ticket, msg.count)
        self.replies += msg.count
        self.confirmed += count
        self.settled += count
        if not msg.is_serving:
            self.serving += count

    def on_configure(self, msg: Message) -> None:
        self.settings = self.disk["settings"] = msg.settings

    def on_reboot(self, msg: Message) -> None:
        self.reboot()

    def reboot(self) -> None:
        """A server that starts must fetch its membership before it serves."""
        self.pending = Pending(self)
        self.serving, self.settled, self.waiting = 0, 0, FLEET
        self.ready_at = self.now + BOOT
        self.log(f"WARN {FLEET} servers starting, with no membership")

    def report(self) -> None:
        state = f"{self.serving} of {FLEET} servers in service"
        if self.timeouts:
            self.log(f"ERROR {self.timeouts} checks timed out in 5 s; {state}")
        else:
            self.log(state)
        self.timeouts = 0

    def show(self) -> Look:
        share = self.serving / FLEET
        colour = "blue" if share > 0.95 else "bad"
        return Look(
            name=f"Zone {self.id}",
            value=Text(f"{share:.0%}", colour),
            timer=False,
        )


@runs_on("Meta", at=[(1, 0.5)])
class Metadata(Node):
    """Answers everything from one queue, oldest first."""

    def on_start(self) -> None:
        self.queue = WorkQueue(self, self.answer, THROUGHPUT, PLACES, step=0.4)
        self.run_on(self.disk.get("servers", SERVERS))
        self.routine = self.repeated = self.dropped = 0
        self.ready_at = self.now
        self.after(4.5, self.report, 0, 0)

    def on_check(self, msg: Message) -> None:
        # The groups arrive intermingled, so they share what room there is.
        left = sum(count for _, count, _ in msg.groups)
        for is_serving, count, ticket in msg.groups:
            if is_serving:
                self.routine += count
            else:
                self.repeated += count
            room = max(0, self.queue.limit - self.queue.length)
            fitting = min(count, round(room * count / left))
            left -= count
            if self.now < self.ready_at:
                fitting = 0
            job = msg, is_serving, ticket
            self.dropped += count - self.queue.add(job, fitting, cost=SIZE)

    def on_prepare(self, msg: Message) -> None:
        if self.now >= self.ready_at:
            self.queue.add((msg, True, 0))

    def answer(self, job: tuple[Message, bool, int], count: int) -> None:
        msg, is_serving, ticket = job
        if msg.type == "prepare":
            self.reply(msg)
        else:
            fields = {"is_serving": is_serving, "ticket": ticket}
            self.reply(msg, "membership", count=count, **fields)

    def on_grow(self, msg: Message) -> None:
        self.after(BOOT, self.run_on, msg.servers)

    def run_on(self, servers: int) -> None:
        self.disk["servers"] = servers
        self.queue.resize(servers * THROUGHPUT, servers * PLACES)
        self.log(f"{servers} servers are up")

    @command("Restart the metadata service")
    def bounce(self) -> None:
        """Empties the queue, and accepts nothing while the servers start."""
        self.queue.clear()
        self.ready_at = self.now + BOOT
        self.log("WARN restarting")

    def report(self, received_before: int, served_before: int) -> None:
        received, served = self.routine + self.repeated, self.queue.served
        self.after(5, self.report, received, served)
        level = "WARN " if self.queue.wait > 1 else ""
        self.log(
            f"{level}{received - received_before} checks received in 5 s, "
            f"{served - served_before} answered, {self.dropped} dropped"
        )
        self.dropped = 0

    def show(self) -> Look:
        dots = {"blue": 0, "orange": 0}
        for (_, is_serving, _), count in self.queue.batches():
            dots["blue" if is_serving else "orange"] += count
        wait = f"{self.queue.wait:.1f} s wait"
        return Look(
            name="Metadata",
            value=f"×{self.disk['servers']}",
            caption="servers",
            queue=Tray(dots, size=6, each=50, text=wait),
            timer=False,
            side="above",
        )


@runs_on("Ops", shape="client", at=[(1, 1)], reliable=True)
class Console(Node):
    """The tools of the engineer on call."""

    def on_start(self) -> None:
        self.checks, self.timeout, self.admitted = "on", TIMEOUT, 100
        self.failed_changes = 0

    @command("Add metadata servers", example="Ops")
    async def grow(self) -> None:
        """Asks the metadata service to grow to ten servers."""
        try:
            await self.call("Meta", "prepare", timeout=TIMEOUT)
        except Timeout:
            self.failed_changes += 1
            self.log("ERROR add servers: no answer from Meta; nothing changed")
        else:
            self.send("Meta", "grow", servers=10)
            self.log("add servers: accepted")

    @command("Restart the storage servers", example="Ops")
    def reboot(self) -> None:
        """Restarts every storage server."""
        for zone in Zone.names:
            self.send(zone, "reboot")

    @command("Suspend membership checks")
    def suspend(self) -> None:
        """Stops storage servers from calling the metadata service."""
        self.checks = "off"
        self.configure()

    @command("Allow membership checks")
    def allow(self) -> None:
        """Lets storage servers call the metadata service again."""
        self.checks = "on"
        self.configure()

    @command("Set the timeout")
    def patience(self, seconds: int) -> None:
        """Sets how long a storage server waits, from 1 second up."""
        self.timeout = max(1, seconds)
        self.configure()

    @command("Admit customers")
    def admit(self, percent: int) -> None:
        """Sets the share of customer requests to accept, from 0 to 100."""
        self.admitted = max(0, min(100, percent))
        self.configure()

    def configure(self) -> None:
        settings = {name: getattr(self, name) for name in SETTINGS}
        for zone in Zone.names:
            self.send(zone, "configure", settings=settings)

    def show(self) -> Look:
        return Look(hidden=True)


def total(cluster: Cluster, cls: type[Node], name: str) -> int:
    return sum(getattr(node, name) for node in cluster.running(cls))


def queue(cluster: Cluster, name: str) -> float:
    return sum(node.queue[name] for node in cluster.running(Metadata))


@metric
def requests(cluster: Cluster) -> int:
    """Requests that customers have sent (a crash resets a node's count)."""
    return total(cluster, Customers, "sent")


@metric
def served(cluster: Cluster) -> int:
    """Customer requests that succeeded (a crash resets a node's count)."""
    return total(cluster, Customers, "served")


@metric
def unanswered(cluster: Cluster) -> int:
    """Customer requests that got no response (a crash resets a node's
    count)."""
    return total(cluster, Customers, "unanswered")


@metric
def failed(cluster: Cluster) -> int:
    """Customer requests that were refused or got no response (a crash resets a
    node's count)."""
    return total(cluster, Customers, "refused") + unanswered(cluster)


@metric
def in_service(cluster: Cluster) -> int:
    """Storage servers that accept customer requests."""
    return total(cluster, Zone, "serving")


@metric
def routine_checks(cluster: Cluster) -> int:
    """Membership checks received from servers in service (a crash resets a
    node's count)."""
    return total(cluster, Metadata, "routine")


@metric
def other_checks(cluster: Cluster) -> int:
    """Membership checks received from servers out of service (a crash resets a
    node's count)."""
    return total(cluster, Metadata, "repeated")


@metric
def answers(cluster: Cluster) -> float:
    """Requests that the metadata service has answered, however late (a crash
    resets a node's count)."""
    return queue(cluster, "served")


@metric
def replies(cluster: Cluster) -> int:
    """Answers that have reached storage servers, however late (a crash resets a
    node's count)."""
    return total(cluster, Zone, "replies")


@metric
def confirmed(cluster: Cluster) -> int:
    """Membership checks that were answered in time (a crash resets a node's
    count)."""
    return total(cluster, Zone, "confirmed")


@metric
def capacity(cluster: Cluster) -> float:
    """Membership checks that the metadata service can answer in a second."""
    return queue(cluster, "rate") / SIZE


@metric(unit="s")
def queue_wait(cluster: Cluster) -> float:
    """The work in the metadata service's queue."""
    return round(queue(cluster, "wait"), 2)


@stage
def legend(cluster: Cluster) -> list[object]:
    key = {"routine check": "blue", "check to rejoin": "orange"}
    return [Legend(key, note="A dot is 50 checks.")]


@message_style
def style(cluster: Cluster, msg: Event) -> Style:
    if msg.type == "check":
        is_serving = max(msg.groups, key=lambda group: group[1])[0]
    elif msg.type == "membership":
        is_serving = msg.is_serving
    else:
        return Style("", "grey", hidden="Ops" in (msg.src, msg.dest))
    return Style("", "blue" if is_serving else "orange")


@results
def dashboard(cluster: Cluster) -> list[object]:
    chart = Chart("Membership checks", unit="per second", length=60)
    chart.rate("Routine", routine_checks(cluster), "blue", stacked=True)
    chart.rate("To rejoin", other_checks(cluster), "orange", stacked=True)
    chart.limit("Capacity", capacity(cluster))
    words = f"of {FLEET * len(Zone.names)} servers in service"
    return [Figure(in_service(cluster), words), chart]


@narration
def story(cluster: Cluster, event: Event) -> str | None:
    """The nodes' logs tell the rest."""
    if event.kind == "grow":
        return "The engineer asks the metadata service to add servers."
    if event.kind in ("suspend", "allow"):
        return f"The engineer {event.kind}s membership checks."
    return None
