"""A primary copies its log to a backup, which takes over if it falls silent."""

from faultline import *

system("Primary-backup replication", duration=24, latency=0.3)

SYNC = param("sync", "Synchronous", True, help="Writes wait for the backup.")
CONFIRM = param("confirm", "Confirm reads", True, help="Reads ask the backup.")
OFFLOAD = param("offload", "Read from backup", False, help="Not the primary.")
LAG = param(
    "lag",
    "Lag if asynchronous",
    2.0,
    (0, 5),
    unit="s",
    help="How long the primary waits before it replicates a write.",
)
AUTO = param("auto", "Keep sending", True, help="Clients act unprompted.")

scenario("Normal operation")
scenario("Failover", "4s crash A", "14s restart A")
scenario("Stale reads", sync=False, offload=True)
scenario("A deposed primary", "5s partition A,Reader", confirm=False)

FIRST_VIEW = {"view": 1, "primary": "A", "backup": "B"}
TIMEOUT = 2.5


class Member(Node):
    """A node that follows the views: who is primary, and who is backup."""

    def on_view(self, msg: Message) -> None:
        if msg.view > self.disk["view"]:
            self.disk.update({key: msg[key] for key in FIRST_VIEW})


@runs_on(
    "Writer Reader",
    shape="client",
    at=[(0, 0), (0, 1)],
    reliable=True,
    fixed=True,
)
class Client(Member):
    """Sends requests, and asks for the current view after a timeout."""

    def on_start(self) -> None:
        self.disk.update(FIRST_VIEW | {"count": 0} | self.disk)
        if AUTO:
            self.every(3 if self.id == "Writer" else 1.7, self.request)

    @command("Send a request", example="Writer")
    async def request(self) -> None:
        """The writer sets x to 1, 2, 3 and so on, and the reader reads x."""
        uses_backup = OFFLOAD and self.id == "Reader" and self.disk["backup"]
        await self.request_to(self.disk["backup" if uses_backup else "primary"])

    @command("Send a request to a given server")
    async def request_to(self, server: str) -> None:
        """Sends the client's next request to A or B, whatever its role."""
        if server not in Server.names:
            self.log(f"There is no server {server}: choose A or B.")
            return
        self.disk["count"] += 1
        n = self.disk["count"]
        op = "write" if self.id == "Writer" else "read"
        value = n if op == "write" else None
        self.record("invoke", op=op, n=n, value=value)
        try:
            reply = await self.call(server, op, value=value, timeout=TIMEOUT)
            self.record("ok", op=op, n=n, value=reply.value)
            self.disk["x"] = reply.value
        except Timeout:
            self.record("timeout")
            self.send("Views", "get_view")

    def show(self) -> Look:
        x = self.disk.get("x")
        return Look(
            value="–" if x is None else f"x = {x}",
            view=self.disk["view"],
            timer=False,
        )


@runs_on("A B", at=[(0.58, 0), (0.58, 1)])
class Server(Member):
    """Keeps a log of writes, as the primary or as its backup."""

    def on_start(self) -> None:
        # "synced" is the last view in which we got a complete log.
        self.disk.update(FIRST_VIEW | {"log": [], "synced": 1} | self.disk)
        self.every(1, self.heartbeat)
        if self.disk["view"] > 1:  # A crash may have interrupted the transfer.
            self.spawn(self.transfer_log())

    def heartbeat(self) -> None:
        view = self.disk["view"]
        synced = self.disk["synced"]
        self.send("Views", "heartbeat", view=view, synced=synced)

    def on_view(self, msg: Message) -> None:
        is_new = msg.view > self.disk["view"]
        super().on_view(msg)
        if is_new:
            self.spawn(self.transfer_log())

    async def transfer_log(self) -> None:
        """A new backup cannot take over without the log, so keep sending it."""
        view = self.disk["view"]
        if self.disk["primary"] == self.id and self.disk["backup"]:
            while self.disk["view"] == view:
                if await self.replicate():
                    return

    async def on_write(self, msg: Message) -> None:
        if self.disk["primary"] != self.id:
            return
        if msg.value not in self.disk["log"]:  # It may be a duplicate.
            self.disk["log"] = [*self.disk["log"], msg.value]
        if not SYNC:
            self.spawn(self.replicate(delay=LAG))
            self.reply(msg, value=msg.value)
        elif await self.replicate():
            self.reply(msg, value=msg.value)

    async def on_read(self, msg: Message) -> None:
        value = self.disk["log"][-1] if self.disk["log"] else None
        if self.disk["primary"] == self.id:
            if not CONFIRM or await self.replicate():
                self.reply(msg, value=value)
        elif OFFLOAD:
            self.reply(msg, value=value)

    async def replicate(self, delay: float = 0) -> bool:
        """Sends the log to the backup, if any. Returns False on a timeout."""
        view = self.disk["view"]
        backup = self.disk["backup"]
        log = self.disk["log"]
        await self.sleep(delay)
        try:
            if backup:
                await self.call(backup, "copy", view=view, log=log, timeout=2)
            return True
        except Timeout:
            return False

    def on_copy(self, msg: Message) -> None:
        if msg.view == self.disk["view"]:  # This shuts out a deposed primary.
            is_first = self.disk["synced"] < msg.view
            if is_first or len(msg.log) > len(self.disk["log"]):
                self.disk.update(log=msg.log, synced=msg.view)
            self.reply(msg)

    def show(self) -> Look:
        is_primary = self.disk["primary"] == self.id
        role = "Primary" if is_primary else "Backup"
        return Look(role, colour="blue", leader=is_primary)


@runs_on("Views", shape="box", at=[(1, 0.5)], fixed=True)
class ViewService(Node):
    """Starts a new view when a server falls silent or returns."""

    def on_start(self) -> None:
        self.disk.update(FIRST_VIEW | self.disk)
        self.heard = dict.fromkeys(Server.names, self.now)

    def on_heartbeat(self, msg: Message) -> None:
        self.heard[msg.src] = self.now
        is_alone = self.now - min(self.heard.values()) > 3
        view = self.disk["view"]
        primary = self.disk["primary"]
        backup = self.disk["backup"]
        if not backup and msg.src != primary:
            self.disk.update(view=view + 1, backup=msg.src)
        # A backup may take over only once it has this view's log.
        elif backup and is_alone and (msg.src == primary or msg.synced == view):
            self.disk.update(view=view + 1, primary=msg.src, backup=None)
        if msg.view < self.disk["view"]:
            self.on_get_view(msg)

    def on_get_view(self, msg: Message) -> None:
        self.send(msg.src, "view", **self.disk)

    def show(self) -> Look:
        return Look(colour="purple", view=self.disk["view"])


@fold(RegisterHistory)
def history(x: RegisterHistory, new: NewEvents) -> None:
    """The clients' reads and writes. One that timed out never ends."""
    for e in new.events("invoke", "ok", by=Client):
        if e.kind == "invoke":
            x.begin((e.op, e.n), e.op, e.time, e.value, node=e.node)
        else:
            x.end((e.op, e.n), e.time, e.value)


def explain(cluster: Cluster, read: dict) -> str:
    """Says who answered a read, and which earlier response it contradicts."""
    value = read["value"]
    end = read["end"]
    server = [m.src for m in cluster.received(by="Reader") if m.time <= end][-1]
    text = f"Reader read x = {value!r} from {server} at {end:.2f} s"
    ops = history(cluster).operations
    if value not in [None, *(op["value"] for op in ops if op["op"] == "write")]:
        return f"{text}, but nobody had written that"
    earlier = [op for op in ops if op["end"] and op["end"] <= read["start"]]
    for op in sorted(earlier, key=lambda op: op["end"], reverse=True):
        if op["value"] != value:
            verb = "acknowledged" if op["op"] == "write" else "read"
            since = f"x = {op['value']} had been {verb} at {op['end']:.2f} s"
            # A write that timed out may take effect late, so a read of its old
            # value is exposed only when the newer value comes back.
            is_back = any(other["value"] == value for other in earlier)
            if verb == "read" and is_back and (op["value"] or 0) < (value or 0):
                stale = explain(cluster, op)
                return f"{stale}, and then read x = {value} at {end:.2f} s"
            return f"{text}, after {since}"
    return text


@invariant(survives="partition crash pause loss duplicate latency clock offset")
def linearizable(cluster: Cluster) -> None:
    """Every read returns the latest write, as if there were only one server."""
    bad = history(cluster).unexplained
    assert not bad, f"Not linearizable: {explain(cluster, bad)}."


@eventually(within=10, survives="partition crash pause loss duplicate latency")
def backup_synced(cluster: Cluster) -> None:
    """A new backup gets the primary's log."""
    current = cluster["Views"].disk
    if backup := current.get("backup"):
        view = current["view"]
        synced = cluster[backup].disk.get("synced")
        assert synced == view, f"{backup} lacks the log of view {view}."


@eventually(within=15, survives="partition crash pause loss duplicate latency")
def requests_succeed(cluster: Cluster) -> None:
    """A client that keeps sending requests gets a response."""
    if not AUTO:
        return
    for client in Client.names:
        for last in cluster.events("ok", "timeout", by=client, last=1):
            assert last.kind == "ok", (
                f"{client}'s latest request timed out at {last.time:.1f} s."
            )


@metric
def timeouts(cluster: Cluster) -> int:
    """Requests that got no answer in time."""
    return cluster.count("timeout", by=Client)


def roles(cluster: Cluster, server: str) -> list[tuple[float, str]]:
    """What a server has taken itself to be, and since when."""
    role = "primary" if server == FIRST_VIEW["primary"] else "backup"
    view = 1
    changes = [(0.0, role)]
    events = cluster.events("crash", "restart", by=server)
    news = [m for m in cluster.received("view", by=server) if m.src == "Views"]
    for e in sorted(events + news, key=lambda e: e.index):
        if e.kind == "receive" and e.view > view:
            role = "primary" if e.primary == server else "backup"
            view = e.view
        state = "crashed" if e.kind == "crash" else role
        if state != changes[-1][1]:
            changes.append((e.time, state))
    return changes


def timeline(cluster: Cluster, lost: list[dict]) -> Timeline:
    lanes = ["Writer", "Server A", "Server B", "Reader"]
    title = "What each server claims and answers"
    caption = "Arrows are replies. A request with no reply times out."
    lines = Timeline(lanes, title=title, caption=caption)
    for server in Server.names:
        lane = f"Server {server}"
        end = None
        for start, role in reversed(roles(cluster, server)):
            colour = "green" if role == "primary" else "grey"
            lines.span(lane, start, end, role, colour, role != "crashed")
            end = start
    for m in cluster.received(by=Client, last=30):
        if m.src in Server.names:
            lines.arrow(f"Server {m.src}", m.cause.time, m.dest, m.time)
    for op in history(cluster).answered[-30:]:
        text = "x unset" if op["value"] is None else f"x={op['value']}"
        if is_bad := op.get("is_stale") or op in lost:
            text += " lost" if op["op"] == "write" else " stale"
        lines.mark(op["node"], op["end"], text, "bad" if is_bad else "blue")
    for e in cluster.events("timeout", by=Client, recent=10):
        lines.mark(e.node, e.time, "timeout", "grey", solid=False)
    return lines


class Answers:
    """The acknowledged writes, and the reads that missed one."""

    def __init__(self) -> None:
        self.writes: list[dict] = []
        self.by_value: dict[str, list[dict]] = {}
        self.reads = 0
        self.stale = 0
        self.current = {"None": 0}  # When each live value was acknowledged.
        self.replaced: dict[str, float] = {}  # When each was overwritten.

    def add_write(self, write: dict) -> None:
        self.writes.append(write)
        self.by_value.setdefault(str(write["value"]), []).append(write)
        for value, end in list(self.current.items()):
            if end <= write["start"]:
                self.replaced[value] = write["end"]
                del self.current[value]
        self.current[str(write["value"])] = write["end"]

    def add_read(self, read: dict) -> None:
        """A read is stale if its value was overwritten before it began."""
        self.reads += 1
        if self.replaced.get(str(read["value"]), 1e9) < read["start"]:
            read["is_stale"] = True
            self.stale += 1


@fold(Answers)
def answers(seen: Answers, new: NewEvents) -> None:
    for op in history(new.cluster).answered[len(seen.writes) + seen.reads :]:
        if op["op"] == "write":
            seen.add_write(op)
        else:
            seen.add_read(op)


@results
def summary(cluster: Cluster) -> list[object]:
    primary = cluster["Views"].disk.get("primary", FIRST_VIEW["primary"])
    log = cluster[primary].disk.get("log", [])
    seen = answers(cluster)
    missing = set(seen.by_value).difference(map(str, log))
    lost = [write for value in missing for write in seen.by_value[value]]
    note = f"Yet the write x = {log[-1]} has reached {primary}" if log else ""
    figure = Figure(0, "writes acknowledged so far", note=note)
    if done := seen.writes:
        share = f"{len(lost)} of {len(done)}"
        note = f"The latest took {done[-1]['end'] - done[-1]['start']:.1f} s"
        colour = "bad" if lost else None
        figure = Figure(share, "acknowledged writes lost", colour, note)
    if seen.stale and not lost:
        share = f"{seen.stale} of {seen.reads}"
        figure = Figure(share, "reads got an old value", "bad")
    return [figure, timeline(cluster, lost)]


@stage
def logs(cluster: Cluster) -> list[object]:
    """Each write has a column, so that a missing copy shows as a gap."""
    view = FIRST_VIEW | cluster["Views"].disk
    primary = view["primary"]
    writes = [e.value for e in cluster.events("invoke", by="Writer", last=4)]
    acknowledged = [e.value for e in cluster.events("ok", by="Writer", last=16)]
    rows = []
    for server in cluster.all(Server):
        entries = []
        for value in writes:
            if value in server.disk.get("log", []):
                entries.append(Chip(value, "blue"))
            elif value not in acknowledged:
                entries.append(None)
            elif server.id == primary:
                entries.append(Tile("lost", "bad", sign="cross"))
            else:
                entries.append(Tile("lags", "orange", solid=False))
        name = f"{server.id}'s log"
        rows.append([name, Slots(entries), server.disk.get("view")])
    ticks = [
        Tile(value, "green", sign="check") if value in acknowledged else None
        for value in writes
    ]
    rows.append(["Acknowledged", Slots(ticks), ""])
    backup = view["backup"]
    roles = f"{backup} is its backup" if backup else "there is no backup"
    return [
        f"View {view['view']}: {primary} is primary, and {roles}.",
        Link(primary, backup, colour="blue", arrow=True) if backup else None,
        Table(["", "writes of x", "view"], rows),
    ]


@message_style
def style(cluster: Cluster, msg: Event) -> Style | None:
    match msg.type:
        case "write":
            return Style(f"write x = {msg.value}", "blue")
        case "write_ok":
            return Style("acknowledged", "green")
        case "read":
            return Style("read x", "sky")
        case "read_ok":
            text = "x is unset" if msg.value is None else f"x = {msg.value}"
            return Style(text, "sky")
        case "copy":
            return Style("copy of the log", "blue")
        case "copy_ok":
            return Style("stored", "blue")
        case "heartbeat":
            return Style(colour="grey", detail=f"synced {msg.synced}")
        case "get_view":
            return Style("which view?", "purple")
        case "view":
            return Style(f"view {msg.view}", "purple")
    return None


@fold(dict)
def announcements(first: dict[int, Event], new: NewEvents) -> None:
    """The first message about each view."""
    for msg in new.sent("view"):
        first.setdefault(getattr(msg, "view", None), msg)


@narration
def story(cluster: Cluster, e: Event) -> str | None:
    match e.type if e.kind == "send" else e.kind:
        case "write":
            return f"Writer sends x = {e.value} to {e.dest}."
        case "ok" if e.op == "write":
            return f"The write of x = {e.value} is acknowledged."
        case "ok" if e.value is None:
            return "Reader finds that x has no value."
        case "ok":
            return f"Reader reads x = {e.value}."
        case "timeout":
            return f"{e.node}'s request times out."
        case "view" if e.view > 1:
            if e is announcements(cluster)[e.view]:
                backup = f"{e.backup} as" if e.backup else "no"
                roles = f"{e.primary} as primary and {backup} backup"
                return f"View {e.view} begins, with {roles}."
    return None


# The exercise's checkers.


def requests(cluster: Cluster) -> list[tuple[Event, dict]]:
    """Each request that a client sent, with its operation."""
    sent = cluster.sent("read", "write", by=Client)
    return list(zip(sent, history(cluster).operations, strict=True))


def expect_response(cluster: Cluster, request: Event, op: dict) -> None:
    deadline = request.time + TIMEOUT
    if op["end"] is None and deadline <= cluster.now:
        raise Violation(
            f"{request.dest} did not answer the {request.type} that "
            f"{request.src} sent at {request.time:.1f} s within {TIMEOUT} s.",
            at=deadline,
            request=request,
        )


@checker
def backup_answers(cluster: Cluster) -> None:
    """Every request is answered, and every read by the first backup."""
    for request, op in requests(cluster):
        if request.type == "read" and request.dest != FIRST_VIEW["backup"]:
            raise Violation(
                f"Reader sent its read at {request.time:.1f} s to "
                f"{request.dest}, not to the backup.",
                at=request.time,
                node=request.src,
            )
        expect_response(cluster, request, op)


@checker
def answers_again(cluster: Cluster, within: float = 8) -> None:
    """After the faults, running servers answer reads and the primary writes."""
    responsible = {
        "read": [server.id for server in cluster.running(Server)],
        "write": [cluster["Views"].disk["primary"]],
    }
    for request, op in requests(cluster):
        is_due = request.time >= cluster.last_fault + within
        if is_due and request.dest in responsible[request.type]:
            expect_response(cluster, request, op)
