"""Two clients take turns to update a file, under leases from a lock service."""

from time import monotonic, time

from faultline import *

system(
    "Leases", duration=40, latency=0.3, links="A-Lock B-Lock A-Store B-Store"
)

FENCING = param("fencing", "Fencing", True, help="Storage rejects old tokens.")
LEASE = param("lease", "Lease", 5.0, (1, 20), unit="s", help="Its duration.")
WORK = param("work", "Job", 1.5, (0.1, 10), unit="s", help="Time per update.")
EXPIRES = param("expires", "Expiry", True, help="A plain lock has none.")

scenario("Normal operation")
scenario("The holder crashes", "2s crash Lock.holder")
scenario("A late write is fenced off", "3s pause A", "11s resume A")
scenario("A late write gets in", "3s pause A", "11s resume A", fencing=False)

RECOVERY = LEASE + 2 * WORK + 10  # A wasted lease and job, and then a good job.
LEASE = LEASE if EXPIRES else 3600
COLOURS = {"A": "blue", "B": "green"}
CHECK_TO_WRITE = 0.6  # No program can check and act at once.


class Timekeeper(Node):
    """A node that times a lease."""

    @property
    def now(self) -> float:
        """Leases use the monotonic clock, because the wall clock can jump."""
        return monotonic()

    def countdown(self, holder: str) -> object:
        # The stage counts down on the wall clock.
        until = self.expiry + (time() - monotonic())
        return Countdown(until, LEASE, COLOURS[holder])


@runs_on("A B", shape="client", at=[(0, 0.1), (0, 0.9)])
class Client(Timekeeper):
    """Acquires the lease, adds an entry to the file and releases it."""

    def on_start(self) -> None:
        self.phase = "Waiting"
        self.token = None
        self.expiry = 0
        self.after(self.ids.index(self.id), self.take_turn)

    async def take_turn(self) -> None:
        try:
            asked = self.now  # The lease cannot begin before we ask for it.
            reply = await self.call("Lock", "acquire", timeout=2)
            if reply.type == "grant":
                self.token = reply.token
                self.expiry = asked + LEASE
                await self.update_file()
                self.send("Lock", "release", token=self.token)
        except Timeout:
            pass  # Any lease that we hold will expire.
        self.after(3 if self.token else 1, self.take_turn)
        self.phase = "Waiting"
        self.token = None

    async def update_file(self) -> None:
        self.phase = "Working"
        reply = await self.call("Store", "read", token=self.token, timeout=2)
        if reply.type == "read_ok":
            await self.work()
            if self.now < self.expiry:
                self.phase = "Lease checked"
                await self.sleep(CHECK_TO_WRITE)
                self.phase = "Writing"
                file = [*reply.file, f"{self.id}{self.token}"]
                await self.call(
                    "Store", "write", token=self.token, file=file, timeout=2
                )

    async def work(self) -> None:
        await self.sleep(WORK)

    def show(self) -> Look:
        return Look(
            name=f"Client {self.id}",
            colour=COLOURS[self.id],
            value=self.countdown(self.id) if self.token and EXPIRES else None,
            filled=bool(self.token) and not EXPIRES,
        )


@runs_on("Lock", shape="box", at=[(1, 0.1)], fixed=True)
class Lock(Timekeeper):
    """Grants one lease at a time, each with a higher token."""

    def on_start(self) -> None:
        # A lease from before a crash may still be running, so wait it out.
        self.timer = self.after(LEASE, self.free)
        self.expiry = self.now + LEASE

    def on_acquire(self, msg: Message) -> None:
        if self.disk.get("holder"):
            self.reply(msg, "busy")
            return
        self.disk.update(holder=msg.src, token=self.disk.get("token", 0) + 1)
        self.record("lease", holder=msg.src)
        self.grant(msg)

    def on_renew(self, msg: Message) -> None:
        if self.disk.get("holder") and msg.token == self.disk["token"]:
            self.grant(msg)
        else:
            self.reply(msg, "refuse")

    def on_release(self, msg: Message) -> None:
        if msg.token == self.disk.get("token"):
            self.free()

    def grant(self, msg: Message) -> None:
        """Starts the lease, or starts it again."""
        self.timer.restart(LEASE)
        if not EXPIRES:
            self.timer.cancel()
        self.expiry = self.now + LEASE
        self.reply(msg, "grant", token=self.disk["token"])

    @command("Revoke the lease", example="Lock")
    def free(self) -> None:
        """Ends the current lease, without telling its holder."""
        self.timer.cancel()
        self.disk["holder"] = None
        self.record("free")

    def show(self) -> Look:
        holder = self.disk.get("holder")
        return Look(
            value=self.countdown(holder) if holder and EXPIRES else None,
            holder=Chip(holder, COLOURS[holder]) if holder else None,
            timer=False,
        )


@runs_on("Store", shape="storage", at=[(1, 0.9)], fixed=True)
class Store(Node):
    """Holds the file, and the highest token that it has seen."""

    def on_read(self, msg: Message) -> None:
        if self.passes_fence(msg):
            self.reply(msg, file=self.disk.get("file", []))

    def on_write(self, msg: Message) -> None:
        if self.passes_fence(msg):
            self.disk["file"] = msg.file
            self.record("write", token=msg.token, entry=msg.file[-1])
            self.reply(msg)

    def passes_fence(self, msg: Message) -> bool:
        """Rejects a request if a newer holder has been here."""
        if FENCING and msg.token < self.disk.get("fence", 0):
            self.reply(msg, "reject", token=msg.token)
            return False
        self.disk["fence"] = max(msg.token, self.disk.get("fence", 0))
        return True

    def show(self) -> Look:
        file = list(self.disk.get("file", []))
        file[-3:] = [Chip(entry, COLOURS[entry[0]]) for entry in file[-3:]]
        rows = {"fence": self.disk.get("fence")} if FENCING else {}
        return Look(file=Slots(file, size=3), **rows)


@fold(set)
def accepted_entries(entries: set[str], new: NewEvents) -> None:
    """What the writes have added to the file."""
    entries.update(repr(e.entry) for e in new.events("write", by=Store))


@invariant(survives="pause latency clock crash partition loss duplicate offset")
def no_stale_write(cluster: Cluster) -> None:
    """Storage never accepts an older token, and never loses an update."""
    file = cluster["Store"].disk.get("file", [])
    # While no entry is missing, only the newest write is left to check.
    is_complete = accepted_entries(cluster) <= set(map(repr, file))
    writes = cluster.events("write", by=Store, last=2 if is_complete else None)
    for old, new in zip(writes, writes[1:], strict=False):
        assert new.token >= old.token, f"{new.entry} overwrote {old.entry}."
        assert old.entry in file, f"{writes[-1].entry} erased {old.entry}."


@eventually(
    within=RECOVERY, survives="crash pause partition loss", recurring=True
)
def work_continues(cluster: Cluster) -> tuple[int, str]:
    """The clients keep updating the file."""
    writes = cluster.events("write", by=Store, last=1)
    since = f"{writes[-1].time:.1f} s" if writes else "the start"
    count = cluster.count("write", by=Store)
    return count, f"Store has had no update from A or B since {since}."


@metric
def updates(cluster: Cluster) -> int:
    """Entries in the file."""
    return len(cluster["Store"].disk.get("file", []))


@metric
@fold(int)
def rejected(count: int, new: NewEvents) -> int:
    """Requests that storage has fenced off."""
    return count + len(new.sent("reject", by=Store))


@fold(set)
def release_times(times: set[float], new: NewEvents) -> None:
    times.update(e.time for e in new.received("release"))


@fold(dict)
def revocations(by_index: dict[int, Event], new: NewEvents) -> None:
    by_index.update({e.index: e for e in new.commands("free")})


def ending(cluster: Cluster, free: Event) -> str:
    """Why a lease ended."""
    if free.index in revocations(cluster):
        return "revoked"
    return "released" if free.time in release_times(cluster) else "expired"


def timeline(cluster: Cluster, file: list[str]) -> Timeline:
    caption = "A bar says how a turn ended. Arrows are writes."
    if EXPIRES:
        caption += f" The lock expires after {LEASE:g} s unless renewed."
    lanes = ["Client A", "Client B", "Store"]
    lines = Timeline(lanes, 16, title="Turns with the lock", caption=caption)
    changes = cluster.events("lease", "free", by=Lock, last=30)
    for e, end in zip(changes, [*changes[1:], None], strict=False):
        if e.kind == "lease":
            is_over = end and end.kind == "free"
            text = ending(cluster, end) if is_over else "holds it"
            span = f"Client {e.holder}", e.time, end and end.time
            lines.span(*span, text, COLOURS[e.holder])
    for e in cluster.received("write", by=Store, recent=16):
        lane = f"Client {e.src}"
        lines.arrow(lane, e.cause.time, "Store", e.time, COLOURS[e.src])
    for e in cluster.events("write", by=Store, recent=16):
        if e.entry in file:
            lines.mark("Store", e.time, "saved", COLOURS[e.entry[0]])
        else:
            lines.mark("Store", e.time, "erased", "bad")
    for e in cluster.sent("reject", recent=16):
        lines.mark("Store", e.time, "rejected", "bad", solid=False)
    return lines


@results
def summary(cluster: Cluster) -> list[object]:
    file = cluster["Store"].disk.get("file", [])
    written = len(accepted_entries(cluster))
    share = f"{len(file)} of {written}" if written else 0
    colour = "bad" if len(file) < written else None
    figure = Figure(share, "writes kept in the file", colour)
    return [figure, timeline(cluster, file)]


STEPS = {
    "Waiting": "Wait",
    "Working": "Work",
    "Lease checked": "Checked",
    "Writing": "Write",
}


@stage
def turns(cluster: Cluster) -> list[object]:
    rows = []
    for client in cluster.all(Client):
        colour = COLOURS[client.id]
        current = STEPS.get(getattr(client, "phase", None))
        steps = Steps(STEPS.values(), current, colour)
        token = getattr(client, "token", None)
        rows.append([Text(client.id, colour), steps, token])
    return [Table(["", "", "token"], rows, title="Each client's turn")]


@message_style
def style(cluster: Cluster, msg: Event) -> Style:
    has_token = EXPIRES and hasattr(msg, "token")
    detail = f"token {msg.token}" if has_token else ""
    match msg.type:
        case "write":
            return Style(f"write {msg.file[-1]}", detail=detail)
        case "read_ok":
            return Style("the file")
        case "write_ok":
            return Style("saved")
        case "reject" | "refuse":
            return Style(colour="bad", detail=detail)
    return Style(detail=detail)


@narration
def story(cluster: Cluster, e: Event) -> str | None:
    match e.type if e.kind == "send" else e.kind:
        case "grant" if cluster.history[e.index - 1].kind == "lease":
            return f"Lock grants {e.dest} a lease with token {e.token}."
        case "release":
            return f"Client {e.node} gives back token {e.token}."
        case "free" if e is revocations(cluster).get(e.index):
            return "Lock is told to revoke the lease."
        case "free":
            earlier = cluster.events("lease", "free", last=2)[:-1]
            if earlier and earlier[0].kind == "lease":
                return f"{earlier[0].holder}'s lease ends; the lock is free."
        case "write" if e.node == "Store":
            return f"Store accepts {e.entry[0]}'s write with token {e.token}."
        case "reject":
            return f"Store rejects {e.dest}'s outdated token {e.token}."
    return None


# The exercise's checkers. They rest on what Lock and Store saw and said.

ROUNDING = 0.001


def with_token(events: list[Event], token: object) -> list[Event]:
    return [e for e in events if getattr(e, "token", None) == token]


def grants(cluster: Cluster, client: str, until: float) -> list[Event]:
    """Each time that Lock has started or restarted a lease for a client."""
    sent = cluster.sent("grant", by=Lock)
    return [e for e in sent if e.dest == client and e.time <= until]


def jobs(cluster: Cluster) -> list[tuple[int, Event]]:
    """Each job's token, and the arrival of the file that starts the job."""
    # Store's reply to a read is the next event in the history.
    return [
        (cluster.history[e.cause.index - 1].token, e)
        for e in cluster.received("read_ok", by=Client)
        if e.src == "Store"
    ]


def checked_at(cluster: Cluster, write: Event) -> float:
    """The earliest that a client can have checked its lease for a write."""
    due = write.time
    faults = [e for e in cluster.faults() if e.node == write.node]
    for fault, repair in reversed(list(zip(faults, faults[1:], strict=False))):
        if (
            fault.kind == "pause"
            and fault.time <= due <= repair.time + ROUNDING
        ):
            due = fault.time
    return due - CHECK_TO_WRITE


def overestimate(
    cluster: Cluster, client: str, since: float, until: float
) -> tuple[Event | None, str]:
    """The first time that a client set its expiry too late, and a sentence."""
    for change in cluster.changes("expiry", by=client):
        at, expiry = change.time, change.value
        if not since <= at <= until or not isinstance(expiry, (int, float)):
            continue
        granted = grants(cluster, client, at)
        end = granted[-1].time + LEASE if granted else 0
        if expiry > max(end, at) + ROUNDING:
            truth = "Lock had granted it no lease"
            if granted:
                truth = (
                    f"the lease that Lock granted at {granted[-1].time:.3f} s "
                    f"ends at {end:.3f} s"
                )
            text = f"At {at:.3f} s, {client} set self.expiry to {expiry:.3f} s"
            return change, f"{text}, but {truth}."
    return None, ""


@checker(watches="expiry")
def writes_under_lease(cluster: Cluster) -> None:
    """A client writes only if it still had its lease when the job ended."""
    for e in cluster.sent("write", by=Client):
        token = getattr(e, "token", None)
        granted = with_token(grants(cluster, e.node, e.time), token)
        released = with_token(cluster.sent("release", by=e.node), token)
        cause, mistake = None, ""
        if not granted:
            why = "Lock had not granted it that lease"
        elif released and released[0].index < e.index:
            why = f"it had released that lease at {released[0].time:.1f} s"
        elif (end := granted[-1].time + LEASE) < checked_at(cluster, e):
            why = f"its lease had expired by {end:.1f} s"
            since = granted[0].time
            cause, mistake = overestimate(cluster, e.node, since, e.time)
        else:
            continue
        what = f"{e.node} sent a write with token {token} at {e.time:.1f} s"
        text = f"{what}, but {why}. {mistake}".strip()
        raise Violation(text, at=e.time, node=e.node, cause=cause)


@checker(watches="expiry")
def cautious_expiry(cluster: Cluster) -> None:
    """A client's expiry is not later than its lease's end at Lock."""
    for node in cluster.running(Client):
        granted = grants(cluster, node.id, cluster.now)
        expiry = getattr(node, "expiry", None)
        if not granted or not isinstance(expiry, (int, float)):
            continue
        # An expiry in the past may only mean that the client has given up.
        if expiry > max(granted[-1].time + LEASE, cluster.now) + ROUNDING:
            cause, mistake = overestimate(cluster, node.id, 0, cluster.now)
            raise Violation(
                f"{mistake} Does it count from when it asked, and only after "
                "a grant?",
                cause=cause,
            )


@checker
def whole_jobs(cluster: Cluster) -> None:
    """A client reads the file, works for the full time and adds its entry."""
    started = jobs(cluster)
    for e in cluster.sent("write", by=Client):
        token = getattr(e, "token", None)
        reads = [r for t, r in started if (t, r.node) == (token, e.node)]
        entry = f"{e.node}{token}"
        if not reads or reads[0].index > e.index:
            why = "without reading the file under that lease"
        elif (
            took := e.time - CHECK_TO_WRITE - reads[0].time
        ) < WORK - ROUNDING:
            why = f"after only {max(took, 0):.2f} s of a job of {WORK:g} s"
        elif (file := getattr(e, "file", None)) != [*reads[0].file, entry]:
            why = (
                f"but its file was {file}, not the {reads[0].file} that it "
                f"had read plus {entry}"
            )
        else:
            continue
        what = f"{e.node} sent a write with token {token} at {e.time:.1f} s"
        raise Violation(f"{what}, {why}.", at=e.time, node=e.node)


def belief(cluster: Cluster, client: str, at: float) -> str:
    """A sentence about a client's expiry at a time, after a space."""
    changes = [e for e in cluster.changes("expiry", by=client) if e.time <= at]
    if not changes or not isinstance(changes[-1].value, (int, float)):
        return ""
    expiry, since = changes[-1].value, changes[-1].time
    return f" Its self.expiry had been {expiry:.1f} s since {since:.1f} s."


def require_writes(cluster: Cluster, within: float, since: float) -> None:
    for token, start in jobs(cluster):
        client = start.node
        deadline = start.time + within
        ends = with_token(cluster.sent("write", "release", by=client), token)
        end = min(ends[0].time, deadline) if ends else deadline
        is_written = end < deadline and ends[0].type == "write"
        if is_written or start.time < since or end > cluster.now:
            continue
        job = f"the job that it began at {start.time:.1f} s"
        granted = with_token(grants(cluster, client, end), token)
        if granted and (expired := granted[-1].time + LEASE) < end:
            raise Violation(
                f"{client}'s lease expired at {expired:.1f} s, so it lost "
                f"{job}. Lock last granted it at {granted[-1].time:.1f} s, "
                "and no later renewal arrived in time.",
                at=expired,
                node=client,
            )
        if end == deadline:
            text = f"At {end:.1f} s, {client} had still not finished {job}."
        else:
            text = (
                f"At {end:.1f} s, {client} gave up {job}, although its lease "
                f"was still running at Lock.{belief(cluster, client, end)} "
                "Was self.expiry extended in time?"
            )
        raise Violation(text, at=end, node=client)


@checker(watches="expiry")
def jobs_finish(cluster: Cluster, within: float) -> None:
    """Every job ends with a write."""
    require_writes(cluster, within, since=0)


@checker(watches="expiry")
def later_jobs_finish(cluster: Cluster, within: float) -> None:
    """Every job that begins 2 s after the last repair ends with a write."""
    require_writes(cluster, within, since=cluster.last_fault + 2)


@checker
def both_write(cluster: Cluster) -> None:
    """After the last fault, Store accepts a write from each client."""
    since = cluster.last_fault
    accepted = cluster.sent("write_ok", by=Store)
    for client in Client.names:
        if not any(e.dest == client and e.time > since for e in accepted):
            raise Violation(
                f"Store had accepted no write from {client} since "
                f"{since:.1f} s when the run ended at {cluster.now:.1f} s.",
                node=client,
            )


@checker
def renewals_stop(cluster: Cluster, within: float) -> None:
    """A client stops renewing soon after it has released its lease."""
    for client in Client.names:
        leases = cluster.events("lease", by=Lock)
        events = [e for e in leases if e.holder == client]
        events += cluster.sent("release", "renew", by=client)
        released = None
        for e in sorted(events, key=lambda e: e.index):
            if e.kind == "lease":
                released = None
            elif e.type == "release":
                released = released or e
            elif released and e.time > released.time + within:
                raise Violation(
                    f"{client} released its lease at {released.time:.1f} s, "
                    f"but was still sending renewals at {e.time:.1f} s. "
                    "What stops them when the job ends?",
                    at=e.time,
                    node=client,
                )


@checker
def steady_renewals(cluster: Cluster) -> None:
    """A later job takes about as many renewals as a client's first."""
    first = {}
    for token, start in jobs(cluster):
        sent = with_token(cluster.sent("renew", by=start.node), token)
        usual = first.setdefault(start.node, len(sent))
        if excess := sent[usual * 3 // 2 + 2 :]:
            raise Violation(
                f"{start.node} sent {len(sent)} renewals for the job that it "
                f"began at {start.time:.1f} s, but only {usual} for its first. "
                "Was the first job's timer still running at "
                f"{excess[0].time:.1f} s?",
                at=excess[0].time,
                node=start.node,
            )
