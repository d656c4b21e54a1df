"""Two replicas keep the write with the latest timestamp, by fallible clocks."""

from itertools import islice
from time import monotonic

from faultline import *

system("Clock skew", duration=24, latency=0.4, links="C-A C-B A-B A-T B-T")

STAMPS = param(
    "stamps",
    "Timestamps",
    "wait",
    choices={"local": "Own clock", "ntp": "NTP", "wait": "Commit wait"},
    help="How a replica chooses a write's timestamp.",
)
NAIVE = param("naive", "Ignore the delay", False, help="Copy T's time as is.")
POLL = param("poll", "NTP interval", 6.0, (2, 60), unit="s", help="Per node.")
GAP = param("gap", "Write interval", 2.0, (1, 60), unit="s", help="A, then B.")
DRIFT = 0.02  # We assume that no clock gains or loses more than 2%.
COLOURS = {"A": "blue", "B": "green"}

scenario("Commit wait", "0s offset A 3s")
scenario("A fast clock loses writes", "0s offset A 3s", stamps="local")
scenario("Drift beyond the assumed limit", "2s clock A 2", poll=20)


@runs_on("A B", at=[(0, 0), (1, 1)])
class Replica(Node):
    """Stores x, and keeps the write with the higher timestamp."""

    def on_start(self) -> None:
        self.sample = None  # Bounds on the true time, and when they held.
        self.offset = None  # The latest exchange's result, in words.
        self.until = None  # The timestamp that a write is waiting out.
        if STAMPS != "local":
            self.after(0.5, self.synchronise)
            self.every(POLL, self.synchronise)
        if "x" in self.disk:  # A crash may have interrupted its replication.
            self.spawn(self.replicate(*self.disk["x"]))

    def synchronise(self) -> None:
        """Makes one NTP exchange with the time server."""
        t1 = self.now
        sent = monotonic()  # The wall clock may jump before t4.

        def answered(reply: Message) -> None:
            t2 = reply.t2
            t3 = reply.t3
            t4 = t1 + monotonic() - sent
            delay = (t4 - t1) - (t3 - t2)
            offset = t3 - t4 if NAIVE else ((t2 - t1) + (t3 - t4)) / 2
            self.record("ntp", t=[t1, t2, t3, t4], now=t4 + offset, delay=delay)
            self.offset = f"{round(offset, 1) or 0:+.1f} ± {delay / 2:.1f} s"
            self.adjust(t4 + offset - delay / 2, t4 + offset + delay / 2)

        self.call("T", "time", t1=t1, on_reply=answered, timeout=5)

    def adjust(self, earliest: float, latest: float) -> None:
        """Notes that the true time is now between these two."""
        self.sample = earliest, latest, monotonic()

    def interval(self) -> tuple[float, float]:
        """The earliest and the latest that the true time can be now."""
        earliest, latest, taken = self.sample
        age = monotonic() - taken
        return earliest + age * (1 - DRIFT), latest + age * (1 + DRIFT)

    async def on_write(self, msg: Message) -> None:
        is_ready = STAMPS == "local" or self.sample
        if not is_ready or msg.x <= self.disk.get("last", 0):
            return
        self.disk["last"] = msg.x  # A duplicate must not get a new timestamp.
        ts = self.now if STAMPS == "local" else sum(self.interval()) / 2
        if STAMPS == "wait":
            ts = self.until = self.interval()[1]
            while self.interval()[0] <= ts:
                await self.sleep(0.1)
        self.store(ts, msg.x)
        self.reply(msg, x=msg.x, ts=ts)
        await self.replicate(ts, msg.x)

    async def replicate(self, ts: float, x: int) -> None:
        """Sends a write until it is acknowledged, or another replaces it."""
        await self.sleep(3)  # Replication is asynchronous.
        (peer,) = self.peers
        while True:
            try:
                await self.call(peer, "replicate", x=x, ts=ts, timeout=4)
                return
            except Timeout:
                if self.disk["x"] != [ts, x]:
                    return

    def on_replicate(self, msg: Message) -> None:
        self.store(msg.ts, msg.x)
        self.reply(msg)

    def store(self, ts: float, x: int) -> None:
        """The last writer wins; of equal timestamps, the larger value."""
        stored = self.disk.get("x", [-1e9, 0])
        loser, winner = sorted([stored, [ts, x]])
        self.disk["x"] = winner
        self.record("discard", x=loser[1], winner=winner[1])

    def show(self) -> Look:
        role = ""
        bounds = None
        if self.until and (earliest := self.interval()[0]) <= self.until:
            role = "Waiting"
            bounds = f"{earliest:.1f} ≤ {self.until:.1f}"
        return Look(
            role,
            name=f"Replica {self.id}",
            colour=COLOURS[self.id],
            value=Clock(),
            holds=bounds,
            timer=False,
        )


@runs_on("T", at=[(1, 0)], shape="box", reliable=True, fixed=True)
class TimeServer(Node):
    """Tells the true time."""

    async def on_time(self, msg: Message) -> None:
        t2 = self.now
        await self.sleep(0.5)
        self.reply(msg, t2=t2, t3=self.now)

    def show(self) -> Look:
        return Look(name="Server T", value=Clock(), timer=False)


@runs_on("C", at=[(0, 1)], shape="client", reliable=True, fixed=True)
class Client(Node):
    """Writes x = 1, 2, 3 and so on."""

    def on_start(self) -> None:
        self.timer = self.every(GAP, self.write)

    @command("Set the write interval")
    def on_gap_change(self, interval: float) -> None:
        """Sets the time between writes from now on."""
        self.timer.cancel()
        self.timer = self.every(interval, self.write)

    @command("Write", example="C B")
    def write(self, to: str = "") -> None:
        """Sends the next value of x to A or B; by default they take turns."""
        x = self.disk.get("x", 0) + 1
        self.disk["x"] = x
        if to not in Replica.names:
            to = "A" if x % 2 == 1 else "B"
        self.send(to, "write", x=x)

    def show(self) -> Look:
        return Look(name="Client C", timer=False)


class Writes:
    """What has become of the client's writes, each known by its value x."""

    def __init__(self) -> None:
        # Each acknowledged write, with the true times of its arrival and reply.
        self.done: dict[int, tuple[float, float, Event]] = {}
        self.lost: dict[int, int] = {}  # The earlier write that each lost to.
        self.last_lost = 0
        self.misdated: set[int] = set()
        self.longest_wait = 0
        self.arrivals: dict[tuple[str, int], float] = {}
        self.replies: dict[tuple[str, int], Event] = {}
        self.winners: dict[int, list[int]] = {}

    def pair(self, node: str, x: int) -> None:
        """Matches a write's arrival with its reply, if there are both."""
        if (node, x) not in self.arrivals or (node, x) not in self.replies:
            return
        start, reply = self.arrivals[node, x], self.replies[node, x]
        self.done[x] = start, reply.time, reply
        self.longest_wait = max(reply.time - start, self.longest_wait)
        self.misdated.discard(x)
        if not start <= reply.ts <= reply.time:
            self.misdated.add(x)
        self.check_order(x)

    def check_order(self, x: int) -> None:
        """Notes a write that lost to one acknowledged before it arrived."""
        for winner in self.winners.get(x, []):
            is_known = x in self.done and winner in self.done
            if is_known and self.done[winner][1] < self.done[x][0]:
                self.lost[x] = winner
                self.last_lost = max(self.last_lost, x)


@fold(Writes)
def writes(known: Writes, new: NewEvents) -> None:
    for e in new.received("write"):
        if e.src == "C":
            known.arrivals.setdefault((e.node, e.x), e.time)
            known.pair(e.node, e.x)
    for e in new.sent("write_ok"):
        if is_stamped(e):
            known.replies[e.node, e.x] = e
            known.pair(e.node, e.x)
    for e in new.events("discard"):
        known.winners.setdefault(e.x, []).append(e.winner)
        known.check_order(e.x)


def is_stamped(reply: Event) -> bool:
    """Whether an acknowledgement tells the client a value and a timestamp."""
    x = getattr(reply, "x", None)
    ts = getattr(reply, "ts", None)
    return reply.dest == "C" and type(x) is int and type(ts) in (int, float)


@fold(lambda: None)
def top_write(top: Event | None, new: NewEvents) -> Event | None:
    """The acknowledgement with the highest timestamp."""
    for e in new.sent("write_ok"):
        if is_stamped(e) and (not top or (e.ts, e.x) > (top.ts, top.x)):
            top = e
    return top


@invariant(survives="offset latency crash pause partition loss duplicate slow")
def later_write_wins(cluster: Cluster) -> None:
    """A write never loses to one that was acknowledged before it arrived."""
    for x, winner in writes(cluster).lost.items():
        node = writes(cluster).done[x][2].node
        raise AssertionError(
            f"{node}'s write x = {x} lost to the earlier write x = {winner}."
        )


@invariant(survives="offset latency crash pause partition loss duplicate slow")
def ntp_bound(cluster: Cluster) -> None:
    """NTP's estimate errs by at most half the round trip."""
    for e in cluster.events("ntp", last=2):
        excess = abs(e.now - e.time) - e.delay / 2
        assert excess < 1e-6, f"{e.node}'s error is over half the round trip."


def stamped(write: object) -> str:
    match write:
        case [float() | int() as ts, x]:
            return f"x = {x} (timestamp {ts:.2f} s)"
    return "nothing" if write is None else repr(write)


@eventually(within=12, survives="latency crash pause partition loss")
def replicas_converge(cluster: Cluster) -> None:
    """Once writes stop, both replicas hold the one with the top timestamp."""
    replies = cluster.sent("write_ok", last=1)
    if not replies or replies[-1].time == cluster.now:
        return  # Each write restarts the deadline.
    if last := top_write(cluster):
        for node in cluster.running(Replica):
            if (held := node.disk.get("x")) != [last.ts, last.x]:
                raise Violation(
                    f"{node.id} holds {stamped(held)} instead of "
                    f"{stamped([last.ts, last.x])}, which {last.node} "
                    f"acknowledged at {last.time:.1f} s.",
                    node=node.id,
                )


@metric
@fold(int)
def acknowledged(count: int, new: NewEvents) -> int:
    """How many writes have been acknowledged."""
    return count + len(new.sent("write_ok"))


@metric
def misdated(cluster: Cluster) -> int:
    """Writes whose timestamp is not a true time between arrival and reply."""
    return len(writes(cluster).misdated)


@metric(unit="s")
def longest_wait(cluster: Cluster) -> float:
    """The longest time that a replica took to acknowledge a write."""
    return writes(cluster).longest_wait


def stamps(cluster: Cluster) -> Timeline:
    newest_first = reversed(writes(cluster).done.items())
    recent = list(islice(newest_first, 14))[::-1]
    gone = writes(cluster).lost
    # Leave room for a stamp that lies a few seconds in the future.
    left = max([0, *(end - 10 for _, (_, end, _) in recent)])
    title = "When each write arrived, and its timestamp"
    clock = "own clock" if STAMPS == "local" else "NTP time"
    caption = (
        f"Replica A (blue) or B (green) stamps each write by its {clock}. The "
        "later stamp wins, so a fast clock can erase a newer write (×)."
    )
    lines = Timeline(["Arrived", "Stamped"], 14, left, title, caption)
    for x, (start, _, e) in recent:
        colour = COLOURS[e.node]
        lines.mark("Arrived", start, f"x={x}", colour)
        lines.arrow("Arrived", start, "Stamped", e.ts, colour)
        lines.mark("Stamped", e.ts, "", "bad" if x in gone else colour)
    return lines


def exchanges(cluster: Cluster) -> list:
    lane = {"A": "Replica A", "T": "Server T", "B": "Replica B"}
    lines = Timeline(lane.values(), title="Asking T for the time (arrows)")
    for e in cluster.received("time", "time_ok", last=40, recent=10):
        lines.arrow(lane[e.src], e.cause.time, lane[e.dest], e.time)
    done, gone = writes(cluster).done, writes(cluster).lost
    replies = filter(is_stamped, cluster.sent("write_ok", recent=10))
    for x in dict.fromkeys(e.x for e in replies if e.x in done):
        start, end, e = done[x]
        if end - start > 1:  # The mark would cover a shorter wait.
            lines.span(lane[e.node], start, end, "waits", solid=False)
        look = (f"x = {x} lost", "bad") if x in gone else (f"x = {x}", "blue")
        lines.mark(lane[e.node], end, *look)
    rows = []
    for e in cluster.events("ntp", last=2):
        offset = f"{round(e.now - e.t[3], 1) or 0:.1f} s".replace("-", "−")
        rows.append([e.node, *e.t, offset, f"{abs(e.now - e.time):.1f} s"])
    headings = ["", "t1", "t2", "t3", "t4", "Offset", "Error"]
    caption = "The request is timed from t1 to t2, the reply from t3 to t4."
    return [lines, Table(headings, rows, caption=caption) if rows else None]


@results
def summary(cluster: Cluster) -> list[object]:
    known = writes(cluster)
    done, gone = len(known.done), known.lost
    note = ""
    if gone:
        x = known.last_lost
        note = f"x = {x} lost to the older x = {gone[x]}"
    elif STAMPS == "wait" and (wait := longest_wait(cluster)):
        note = f"Longest commit wait: {wait:.1f} s"
    share = f"{len(gone)} of {done}" if done else 0
    figure = Figure(share, "writes lost", "bad" if gone else None, note)
    gap = [GAP, *(e.interval for e in cluster.commands("on_gap_change"))][-1]
    if STAMPS != "local" and gap >= POLL:  # There is more NTP than writing.
        return [figure, *exchanges(cluster)] if done else exchanges(cluster)
    return [figure, stamps(cluster)]


@fold(dict)
def stampers(replicas: dict[int, str], new: NewEvents) -> None:
    """The replica that each value was sent to."""
    for e in new.sent("write", by=Client):
        replicas[e.x] = e.dest


def stored_value(cluster: Cluster, replica: NodeView) -> Tile:
    """A replica's value, in the colour of the clock that stamped it."""
    if "x" not in replica.disk:
        return Tile("nothing", solid=False)
    ts, x = replica.disk["x"]
    return Tile(f"{x} @ {ts:.1f}", COLOURS.get(stampers(cluster).get(x)))


@fold(lambda: Tile("nothing", solid=False))
def discarded_value(tile: Tile, new: NewEvents, name: str) -> Tile:
    """The write that a replica threw away last."""
    for e in new.events("discard", by=name):
        if e.x > e.winner:
            tile = Tile(f"x = {e.x}", "bad", note="newer", sign="cross")
        elif 0 < e.x < e.winner:
            tile = Tile(f"x = {e.x}", note="older")
    return tile


def estimate(cluster: Cluster, name: str) -> Gauge | None:
    """Where a replica's latest exchange put the time, beside the truth."""
    exchanges = cluster.events("ntp", by=name, last=1)
    if not exchanges:
        return None
    error = exchanges[-1].now - exchanges[-1].time
    return Gauge(
        error,
        between=(-3.5, 3.5),
        text=f"{abs(error):.1f} s out",
        colour=COLOURS[name],
        spread=exchanges[-1].delay / 2,
        mark=0,
    )


@stage
def replicas(cluster: Cluster) -> list[object]:
    rows = []
    for node in cluster.all(Replica):
        row = [Text(node.id, COLOURS[node.id]), stored_value(cluster, node)]
        if STAMPS == "local":
            row.append(discarded_value(cluster, node.id))
        else:
            row += [getattr(node, "offset", None), estimate(cluster, node.id)]
        rows.append(row)
    if STAMPS == "local":
        headings = ["", "keeps", "discarded"]
        title = "What the replicas store"
        caption = "value @ timestamp"
    else:
        headings = ["", "keeps", "offset", "estimate"]
        title = "What the replicas know"
        has_estimate = cluster.count("ntp") > 0
        legend = "As of the last sync; dashed: true time."
        caption = legend if has_estimate else ""
    return [Table(headings, rows, title=title, caption=caption)]


@message_style
def style(cluster: Cluster, msg: Event) -> Style | None:
    match msg.type:
        case "write":
            return Style(f"write x = {msg.x}", COLOURS[msg.dest])
        case "write_ok":
            return Style("acknowledged", COLOURS[msg.src])
        case "replicate":
            return Style(f"copy {msg.x} @ {msg.ts:.1f}")
        case "replicate_ok":
            return Style("", "grey")
        case "time":
            return Style("NTP request", "purple", f"t1 = {msg.t1:.1f}")
        case "time_ok":
            times = f"t2 = {msg.t2:.1f}, t3 = {msg.t3:.1f}"
            return Style("NTP reply", "purple", times)
    return None


@narration
def story(cluster: Cluster, e: Event) -> str | None:
    match e.type if e.kind == "send" else e.kind:
        case "write" if e.kind == "send":
            return f"The client sends the write x = {e.x} to {e.dest}."
        case "write_ok":
            return f"{e.node} acknowledges x = {e.x}, stamped {e.ts:.1f} s."
        case "ntp":
            error = abs(e.now - e.time)
            return f"{e.node} synchronises with T, and is {error:.2f} s out."
        case "discard" if e.x > e.winner:
            return f"{e.node} discards x = {e.x} for the older x = {e.winner}."
    return None


# The exercise's checkers. They compare messages with the true time.


@checker
def true_timestamps(cluster: Cluster) -> None:
    """A timestamp is a true time between a write's arrival and its reply."""
    for x, (start, end, e) in writes(cluster).done.items():
        if not start <= e.ts <= end:
            why = f"already acknowledged it at {end:.2f} s"
            if e.ts < start:
                why = f"only received it at {start:.2f} s"
            raise Violation(
                f"{e.node} gave the write x = {x} the timestamp {e.ts:.2f} s, "
                f"but {why}. Does its interval contain the true time?",
                at=start if e.ts < start else end,
                node=e.node,
            )


@checker
def all_acknowledged(cluster: Cluster, settle: float = 0) -> None:
    """Every write is acknowledged, or those `settle` s after the last fault."""
    done = writes(cluster).done
    since = cluster.last_fault + settle if settle else 0
    for e in cluster.sent("write", by=Client):
        if e.time >= since and e.x not in done:
            raise Violation(
                f"C sent the write x = {e.x} to {e.dest} at {e.time:.1f} s, "
                f"and still had no acknowledgement at {cluster.now:.1f} s.",
                at=cluster.now,
                request=e,
            )


def overlap(cluster: Cluster, node: str, since: float, now: float) -> float:
    """The width of the interval that a replica's exchanges since then allow."""
    asked = {
        getattr(e, "msg_id", None): e.time
        for e in cluster.sent("time", by=node)
    }
    behind = ahead = float("inf")
    for e in cluster.received("time_ok", by=node):
        sent = asked.get(getattr(e, "in_reply_to", None), since)
        # A reply that takes about 5 s comes after the call's timeout.
        if e.src == "T" and since < sent < e.time < min(now, sent + 4.9):
            drift = (now - e.time) * DRIFT
            behind = min(behind, e.time - e.t3 + drift)
            ahead = min(ahead, e.t2 - sent + drift)
    return behind + ahead


@checker
def short_waits(cluster: Cluster, memory: float) -> None:
    """A write waits little longer than the recent exchanges make necessary."""
    for x, (start, end, e) in writes(cluster).done.items():
        faults = [f.time for f in cluster.faults() if f.node == e.node]
        since = max([start - memory, *(t for t in faults if t <= end)])
        width = overlap(cluster, e.node, since, start)
        if end - start > max(1, width + 0.5):
            raise Violation(
                f"{e.node} received the write x = {x} at {start:.1f} s and "
                f"waited {end - start:.2f} s, although its exchanges together "
                f"narrow the time down to an interval of {width:.2f} s.",
                at=start,
                node=e.node,
            )


@checker
def no_extra_polls(cluster: Cluster) -> None:
    """A replica asks for the time once in each NTP interval."""
    for node in Replica.names:
        for earlier, e in enumerate(cluster.sent("time", by=node)):
            if e.time < earlier * POLL - 0.001:
                raise Violation(
                    f"{node} had asked T for the time {earlier + 1} times by "
                    f"{e.time:.1f} s, which is more than once in {POLL:g} s.",
                    at=e.time,
                    node=node,
                )
