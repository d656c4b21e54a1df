"""A write passes through a process and a page cache on its way to a disk.

A server is a whole machine, so crashing it is a power cut, which loses all of
its memory. The command crash-process stops only the database.
"""

from faultline import *

system("Page cache and fsync", duration=24, latency=0.4)

SYNC = param(
    "sync",
    "Call fsync",
    "group",
    choices={"never": "Never", "each": "Per write", "group": "Per group"},
    help="Without fsync, a write is acknowledged from the page cache.",
)
REPLICAS = param("replicas", "Servers", 1, (1, 3))
RATE = param("rate", "Write rate", 40, (0, 180), help="Writes a minute.")
DELAY = param(
    "delay",
    "Commit delay",
    0.0,
    (0, 2),
    unit="s",
    help="How long a group waits for more writes before its fsync.",
)
FLUSH = param("flush", "Time for a flush", 1.0, (0.1, 2), unit="s")
WRITEBACK = param("writeback", "Writeback every", 8.0, (2, 120), unit="s")

network(jitter=0)

scenario("Group commit")
scenario("A process crash", "5500ms crash-process A", sync="never")
scenario("A power cut", "5500ms crash A", "7s restart A", sync="never")
scenario("The disk falls behind", sync="each", rate=90)
scenario(
    "The rack loses power",
    "5500ms crash A",
    "5500ms crash B",
    "5500ms crash C",
    sync="never",
    replicas=3,
)

MAJORITY = REPLICAS // 2 + 1
BURST = 4
QUEUE_LIMIT = 8
RESTART_TIME = 3
TIMEOUT = 20
SHOWN = 4  # The pictures follow this many of the latest writes.


@runs_on("Client", shape="client", reliable=True, fixed=True)
class Client(Node):
    """Sends each request to every server, and waits for a majority."""

    def on_start(self) -> None:
        self.replies: dict[int, dict[str, bool]] = {}
        self.timer: Timer | None = None
        self.on_rate_change(RATE)

    @command("Send a write", example="Client")
    def write(self) -> None:
        """Sends the next write; they are numbered from 1."""
        n = self.next_number("writes")
        self.record("began", n=n)
        self.ask("write", n)

    @command("Send a burst")
    async def burst(self) -> None:
        """Sends four writes in quick succession."""
        for _ in range(BURST):
            self.write()
            await self.sleep(0.2)

    @command("Read a write back")
    def read(self) -> None:
        """Asks the servers for the last write that was acknowledged."""
        if "acknowledged" in self.disk:
            self.ask("read", self.disk["acknowledged"])
        else:
            self.log("No write has been acknowledged yet.")

    @command("Set the write rate")
    def on_rate_change(self, rate: int) -> None:
        """Sets the number of writes a minute from now on."""
        if self.timer:
            self.timer.cancel()
        self.timer = self.every(60 / rate, self.write) if rate else None

    def next_number(self, counter: str) -> int:
        number: int = self.disk.get(counter, 0) + 1
        self.disk[counter] = number
        return number

    def ask(self, op: str, n: int) -> None:
        request = self.next_number("requests")
        self.replies[request] = {}
        self.after(TIMEOUT, self.forget, request)
        for server in Machine.names:
            self.send(server, op, n=n, request=request)

    def forget(self, request: int) -> None:
        self.replies.pop(request, None)

    def collect(self, msg: Message, answer: bool) -> list[bool]:
        """Returns a majority's answers, if this reply completes one."""
        if msg.request in self.replies:
            self.replies[msg.request][msg.src] = answer
            if len(self.replies[msg.request]) == MAJORITY:
                return list(self.replies.pop(msg.request).values())
        return []

    def on_write_ok(self, msg: Message) -> None:
        if self.collect(msg, True):
            self.disk["acknowledged"] = msg.n
            self.record("acknowledged", n=msg.n)

    def on_read_ok(self, msg: Message) -> None:
        if answers := self.collect(msg, msg.found):
            self.record("found" if any(answers) else "missed", n=msg.n)

    def show(self) -> Look:
        return Look(timer=False)


@runs_on("A B C", count=REPLICAS, at=[(1, 0.5), (0.65, 0), (0.65, 1)])
class Machine(Node):
    """A machine with a database process, an operating system and a disk."""

    def on_start(self) -> None:
        self.disk.setdefault("log", [])
        self.page_cache: list[int] = []  # Only what is not yet on disk.
        self.flushing: list[int] = []
        self.is_disk_busy = False
        self.every(WRITEBACK, self.write_back)
        self.start_process()

    # The database process.

    def start_process(self) -> None:
        self.is_running = True
        self.waiting: list[Message] = []  # For the next fsync.
        self.group: list[Message] = []  # For the one in progress.
        if self.now != 0:  # After a restart, it may have writes to catch up on.
            self.broadcast("catch_up")

    @command("Crash the process", example="A")
    def crash_process(self) -> None:
        """Crashes only the database process, which restarts after 3 s."""
        if self.is_running:
            self.is_running = False
            self.waiting, self.group = [], []
            self.record("process_crashed")
            self.after(RESTART_TIME, self.start_process)

    async def on_write(self, msg: Message) -> None:
        if not self.is_running or len(self.waiting) == QUEUE_LIMIT:
            return
        if SYNC != "each":
            self.write_file(msg.n)
        if SYNC == "never":
            self.acknowledge(msg)
        else:
            self.waiting.append(msg)
            await self.commit()

    async def commit(self) -> None:
        """Acknowledges the waiting writes, each only after its fsync."""
        while self.waiting and not self.is_disk_busy:
            self.is_disk_busy = True
            if SYNC == "each":
                self.group = [self.waiting.pop(0)]
                self.write_file(self.group[0].n)
            else:
                await self.sleep(DELAY)
                self.group, self.waiting = self.waiting, []
            if self.group:
                await self.flush("fsync")
            while self.group:
                self.acknowledge(self.group.pop(0))
            self.is_disk_busy = False

    def acknowledge(self, msg: Message) -> None:
        self.reply(msg, n=msg.n, request=msg.request)

    def on_read(self, msg: Message) -> None:
        if self.is_running:
            found = msg.n in self.read_file()
            self.reply(msg, n=msg.n, request=msg.request, found=found)

    def on_catch_up(self, msg: Message) -> None:
        if self.is_running:
            self.reply(msg, writes=self.read_file())

    def on_catch_up_ok(self, msg: Message) -> None:
        if self.is_running:
            for n in msg.writes:
                self.write_file(n)

    # The operating system, which outlives the process.

    def read_file(self) -> list[int]:
        return [*self.disk["log"], *self.page_cache]

    def write_file(self, n: int) -> None:
        if n not in self.read_file():
            self.page_cache.append(n)

    async def flush(self, reason: str) -> None:
        """Saves what the page cache holds now, but not what arrives later."""
        self.flushing = list(self.page_cache)
        self.record(reason, writes=self.flushing)
        await self.sleep(FLUSH)
        self.disk["log"] = self.disk["log"] + self.flushing
        self.page_cache = self.page_cache[len(self.flushing) :]
        self.record("flushed", writes=self.flushing)
        self.flushing = []

    async def write_back(self) -> None:
        if self.page_cache and not self.is_disk_busy:
            self.is_disk_busy = True
            await self.flush("writeback")
            self.is_disk_busy = False
            await self.commit()

    def show(self) -> Look:
        return Look(colour="blue" if self.is_running else "grey", timer=False)


class Writes:
    """When each write was sent, and when it was acknowledged."""

    def __init__(self) -> None:
        self.began: dict[int, float] = {}
        self.acknowledged: dict[int, float] = {}
        self.slowest = 0.0


@fold(Writes)
def writes(seen: Writes, new: NewEvents) -> None:
    for e in new.events("began", "acknowledged", by=Client):
        if e.kind == "began":
            seen.began[e.n] = e.time
        else:
            seen.acknowledged[e.n] = e.time
            seen.slowest = max(seen.slowest, e.time - seen.began[e.n])


def cached(server: NodeView) -> list[int]:
    return list(getattr(server, "page_cache", []))


def unsaved(cluster: Cluster) -> set[int]:
    """The acknowledged writes that are on no disk."""
    logs = [server.disk.get("log", []) for server in cluster.all(Machine)]
    return set(writes(cluster).acknowledged).difference(*logs)


def lost(cluster: Cluster) -> set[int]:
    """The acknowledged writes that are in no page cache either."""
    return unsaved(cluster).difference(*map(cached, cluster.all(Machine)))


@invariant(survives="crash pause partition loss duplicate latency")
def durable(cluster: Cluster) -> None:
    """No acknowledged write is lost."""
    gone = lost(cluster)
    assert not gone, f"Write {min(gone)} was acknowledged, but is lost."


@invariant(survives="crash pause partition loss duplicate latency")
def readable(cluster: Cluster) -> None:
    """A read finds any acknowledged write."""
    missed = cluster.events("missed", by=Client, last=1)
    assert not missed, f"A read missed the acknowledged write {missed[0].n}."


@eventually(within=30, survives="crash pause partition loss duplicate latency")
def writes_succeed(cluster: Cluster) -> None:
    """A client that keeps writing gets acknowledgements."""
    rates = [RATE, *(e.rate for e in cluster.commands("on_rate_change"))]
    if rates[-1]:
        recent = cluster.events("began", "acknowledged", recent=TIMEOUT)
        is_served = any(e.kind == "acknowledged" for e in recent)
        assert is_served or not recent, "No recent write was acknowledged."


@metric
def acknowledged(cluster: Cluster) -> int:
    """Writes that the client has been told are saved."""
    return len(writes(cluster).acknowledged)


@metric
def at_risk(cluster: Cluster) -> int:
    """Acknowledged writes that are only in memory."""
    return len(unsaved(cluster)) - len(lost(cluster))


@metric
def lost_writes(cluster: Cluster) -> int:
    """Acknowledged writes that no server has."""
    return len(lost(cluster))


@metric
def fsyncs(cluster: Cluster) -> int:
    """Calls to fsync, on all servers together."""
    return cluster.count("fsync")


@metric(unit="s")
def slowest_write(cluster: Cluster) -> float | None:
    """The longest that the client has waited for an acknowledgement."""
    slowest = writes(cluster).slowest
    return float(round(slowest, 2)) if slowest else None


def latest(cluster: Cluster) -> list[int]:
    return [e.n for e in cluster.events("began", last=SHOWN)]


def slots(numbers: list[int], held: list[int], colour: str) -> Slots:
    """Each write keeps its place, so that it moves straight down the rows."""
    is_safe = colour == "blue"
    chips = [Chip(n, colour, is_safe) if n in held else None for n in numbers]
    return Slots(chips, size=SHOWN, widest="lost" if REPLICAS == 1 else "")


def promises(cluster: Cluster) -> Slots:
    """What the client has been told about each write."""
    gone = lost(cluster)
    tiles: list[Tile | None] = []
    for n in latest(cluster):
        if n in gone:
            tiles.append(Tile("lost", "bad"))
        elif n in writes(cluster).acknowledged:
            tiles.append(Tile(n, "green", sign="check"))
        else:
            tiles.append(None)
    return Slots(tiles, size=SHOWN, widest="lost")


def inside_one(cluster: Cluster) -> Table:
    server, numbers = cluster["A"], latest(cluster)
    process: object = Tile("running", "grey")
    cache: object = slots(numbers, cached(server), "orange")
    flush: object = Text("idle", "grey")
    if server.status == "down":
        process = cache = Tile("no power", "bad", sign="cross")
    elif not getattr(server, "is_running", True):
        process = Tile("crashed", "bad", sign="cross")
    elif SYNC == "each" and (queue := getattr(server, "waiting", [])):
        process = Tile(f"{len(queue)} more in the queue", "grey", sign="pause")
    elif getattr(server, "group", []):
        process = Tile("waiting for the disk", "grey", sign="pause")
    if getattr(server, "flushing", []):
        e = cluster.events("fsync", "writeback", by="A", last=1)[0]
        flush = Progress(e.time, e.time + FLUSH, e.kind, "blue")
    rows = [
        ["Acknowledged", promises(cluster)],
        ["Process", process],
        ["Page cache", cache],
        ["Flush ↓", flush],
        ["Disk", slots(numbers, server.disk.get("log", []), "blue")],
    ]
    return Table(["", ""], rows, title="Inside server A")


def inside_each(cluster: Cluster) -> Table:
    numbers = latest(cluster)
    rows = []
    for server in cluster.all(Machine):
        cache: object = slots(numbers, cached(server), "orange")
        if server.status == "down":
            cache = Tile("no power", "bad", sign="cross")
        disk = slots(numbers, server.disk.get("log", []), "blue")
        rows.append([server.id, cache, disk])
    return Table(["", "Page cache", "Disk"], rows, title="Inside each server")


@stage
def machines(cluster: Cluster) -> list[object]:
    if REPLICAS == 1:
        return [inside_one(cluster)]
    return [
        f"Writes acknowledged: {acknowledged(cluster)}",
        Region("One rack", Machine.names),
        inside_each(cluster),
    ]


def timeline(cluster: Cluster) -> Timeline:
    """The client's wait for each of the latest writes, above A's flushes."""
    seen, numbers = writes(cluster), latest(cluster)
    lanes = [*(f"Write {n}" for n in numbers), "A's disk"]
    lines = Timeline(lanes, length=6, title="Time until acknowledged")
    for n in numbers:
        start, end = seen.began[n], seen.acknowledged.get(n)
        if end is None:
            lines.span(f"Write {n}", start, None, "", "grey", solid=False)
        else:
            text = f"{round(end - start, 2):g} s"
            lines.span(f"Write {n}", start, end, text, "green")
    kinds = ("fsync", "writeback", "flushed", "crash")
    end = None
    for e in reversed(cluster.events(*kinds, by="A", recent=8)):
        if e.kind in ("fsync", "writeback"):
            lines.span("A's disk", e.time, end, e.kind, "blue")
        end = e.time
    return lines


@results
def summary(cluster: Cluster) -> list[object]:
    total, calls = acknowledged(cluster), cluster.count("fsync", by="A")
    if gone := lost_writes(cluster):
        figure = Figure(f"{gone} of {total}", "acknowledged writes lost", "bad")
    elif SYNC == "never":
        share = f"{at_risk(cluster)} of {total}"
        figure = Figure(share, "acknowledged writes only in memory")
    else:
        words = "fsync" if calls == 1 else "fsyncs"
        words += " on A" if REPLICAS > 1 else ""
        figure = Figure(calls, words, note=f"Writes acknowledged: {total}")
    return [figure, timeline(cluster)]


@message_style
def style(cluster: Cluster, msg: Event) -> Style | None:
    match msg.type:
        case "write":
            return Style(f"write {msg.n}", "orange")
        case "write_ok":
            return Style("saved", "green")
        case "read":
            return Style(f"read {msg.n}", "sky")
        case "read_ok":
            return Style("found" if msg.found else "not found", "sky")
        case "catch_up":
            return Style("catch up", "grey")
        case "catch_up_ok":
            return Style("copy", "orange")
    return None


@narration
def story(cluster: Cluster, e: Event) -> str | None:
    match e.kind:
        case "acknowledged":
            return f"The client is told that write {e.n} is saved."
        case "fsync":
            return f"Server {e.node} calls fsync, and waits for its disk."
        case "flushed" if len(e.writes) == 1:
            return f"Write {e.writes[0]} reaches {e.node}'s disk."
        case "flushed" if e.writes:
            return f"A group of {len(e.writes)} writes reaches {e.node}'s disk."
        case "process_crashed":
            return f"{e.node}'s process crashes, but its page cache survives."
        case "found":
            return f"The client reads write {e.n} back."
        case "missed":
            return f"The client looks for write {e.n}, and does not find it."
    return None
