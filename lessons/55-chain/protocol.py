"""Writes pass down a chain of servers, and the last one answers the clients.

It follows van Renesse and Schneider (2004, section 3), with these differences:

- They assume fail-stop servers and reliable links between them. We do not, so
  we add view numbers, leases and resending after a timeout.
- A repair resends every pending write. Their master first finds out which
  ones the new successor has.
- Their old tail keeps serving during a state transfer, whereas ours stops.
- Views is one node with a disk. Their master is replicated with Paxos.
- There is one object, and a client does not repeat a request that times out.
"""

from faultline import *

system(
    "Chain replication",
    duration=20,
    latency=0.3,
    links="Writer-A A-B B-C C-Reader Views-A Views-B Views-C",
)
network(fifo="A-B B-C A-C")
TAIL_READS = param(
    "tail_reads", "Read at the tail", True, help="Or else at any server."
)
RESEND = param(
    "resend", "Resend", True, help="Refuse gaps, and resend pending writes."
)
TRANSFER = param(
    "transfer", "State transfer", True, help="A new tail first copies the log."
)
FENCE = param(
    "fence", "Fence", True, help="Ignore other views, and read under a lease."
)
AUTO = param("auto", "Keep sending", True, help="Clients act unprompted.")
scenario("Normal operation")
scenario(
    "Two crashes and a return", "3s crash B", "8s crash A", "13s restart B"
)
scenario("Reads at any server", "5s cut A>B", tail_reads=False)
scenario("Repair without resending", "5s crash B", resend=False)
scenario(
    "A tail with an old log", "2s crash C", "10s restart C", transfer=False
)
scenario("A deposed tail", "5s partition C,Reader", fence=False)

# "joined" has the view in which each server last joined the chain.
FIRST_VIEW = {
    "view": 1,
    "chain": ["A", "B", "C"],
    "joined": {"A": 1, "B": 1, "C": 1},
}
LEASE = 2  # Seconds for which a heartbeat lets a server answer reads.
SILENCE = 2.5  # Longer than a lease, so a removed server has none left.
TIMEOUT = 3  # Seconds for which a client waits.
SUCCESSOR, PREDECESSOR = 1, -1  # Steps along the chain.


class Member(Node):
    """Knows a view, though perhaps not the latest."""

    def on_start(self) -> None:
        self.disk.update(FIRST_VIEW | self.disk)

    def on_view(self, msg: Message) -> None:
        if msg.view > self.disk["view"]:
            self.disk.update({key: msg[key] for key in FIRST_VIEW})


@runs_on("A B C", at=[(0.1, 0.72), (0.5, 1), (0.9, 0.72)])
class Server(Member):
    """Stores a log of writes, whose last entry is the value of x.

    The first "acked" entries are known to have reached the tail, and the rest
    are pending. "synced" is the view in which the log was last transferred.
    No two writes have the same value, so a value also identifies its request.
    """

    def on_start(self) -> None:
        super().on_start()
        self.disk.update({"log": [], "acked": 0, "synced": 1} | self.disk)
        self.lease_until = 0.0
        self.ticks_waiting = 0
        self.tick()
        self.every(1, self.tick)

    def neighbour(self, step: int) -> str | None:
        """Our SUCCESSOR or PREDECESSOR, if we have one."""
        chain = self.disk["chain"]
        place = chain.index(self.id) + step if self.id in chain else -1
        return chain[place] if 0 <= place < len(chain) else None

    def is_ready(self) -> bool:
        """Whether we are in our view's chain, and have been given the log."""
        has_log = self.disk["synced"] >= self.disk["joined"][self.id]
        return self.id in self.disk["chain"] and has_log

    def is_tail(self) -> bool:
        return self.is_ready() and self.disk["chain"][-1] == self.id

    def has_lease(self) -> bool:
        return not FENCE or self.now < self.lease_until

    def accepts(self, msg: Message) -> bool:
        """Fencing: servers work together only within one view."""
        return self.is_ready() and (not FENCE or msg.view == self.disk["view"])

    def pending(self) -> range:
        """The sequence numbers, from 1, of the unacknowledged writes."""
        return range(self.disk["acked"] + 1, len(self.disk["log"]) + 1)

    def value_at(self, seq: int) -> int | None:
        return self.disk["log"][seq - 1] if seq else None

    def tell(self, step: int, kind: str, **fields: object) -> None:
        if neighbour := self.neighbour(step):
            self.send(neighbour, kind, view=self.disk["view"], **fields)

    # Writes go down the chain, and acknowledgements come back up.

    def on_write(self, msg: Message) -> None:
        is_head = self.is_ready() and self.disk["chain"][0] == self.id
        if is_head and msg.value not in self.disk["log"]:
            self.store(msg.value)

    def on_update(self, msg: Message) -> None:
        if not self.accepts(msg):
            return
        if msg.value in self.disk["log"]:
            # A repeat suggests that our ack was lost.
            self.tell(PREDECESSOR, "ack", seq=self.disk["acked"])
        elif not RESEND or msg.seq == len(self.disk["log"]) + 1:
            self.store(msg.value)

    def store(self, value: int) -> None:
        self.disk["log"].append(value)
        if self.is_tail():
            self.commit()
        else:
            self.forward(len(self.disk["log"]))

    def forward(self, seq: int) -> None:
        self.tell(SUCCESSOR, "update", seq=seq, value=self.value_at(seq))

    def commit(self) -> None:
        """Whatever the tail has, every server in the chain has."""
        for seq in self.pending():
            self.send("Writer", "write_ok", value=self.value_at(seq))
        self.acknowledge(len(self.disk["log"]))

    def on_ack(self, msg: Message) -> None:
        if self.accepts(msg):
            self.acknowledge(msg.seq)

    def acknowledge(self, seq: int) -> None:
        if seq in self.pending():
            self.disk["acked"], self.ticks_waiting = seq, 0
            self.tell(PREDECESSOR, "ack", seq=seq)

    def on_read(self, msg: Message) -> None:
        if not TAIL_READS or (self.is_tail() and self.has_lease()):
            self.reply(msg, value=self.value_at(len(self.disk["log"])))

    # Repairing the chain.

    def tick(self) -> None:
        """Sends a heartbeat, and retries whatever has waited for too long."""
        self.send("Views", "heartbeat", synced=self.disk["synced"], at=self.now)
        is_waiting = self.pending() or not self.is_ready()
        self.ticks_waiting = self.ticks_waiting + 1 if is_waiting else 0
        if self.ticks_waiting >= 3:
            self.repair()

    def on_lease(self, msg: Message) -> None:
        """A lease counts from when we asked, however late it arrives."""
        self.on_view(msg)
        self.lease_until = max(self.lease_until, msg.at + LEASE)

    def on_view(self, msg: Message) -> None:
        if msg.view > self.disk["view"]:
            super().on_view(msg)
            if not TRANSFER:
                self.disk["synced"] = msg.view
            self.repair()

    def repair(self) -> None:
        """A joiner asks for the log, a tail commits, and the others resend."""
        self.ticks_waiting = 0
        if not self.is_ready():
            self.tell(PREDECESSOR, "join")
        elif self.is_tail():
            self.commit()
        elif RESEND:
            for seq in self.pending():
                self.forward(seq)

    def on_join(self, msg: Message) -> None:
        # Being in the joiner's view, we have stopped acting as the tail.
        if self.accepts(msg):
            log, acked = self.disk["log"], self.disk["acked"]
            self.tell(SUCCESSOR, "state", log=log, acked=acked)

    def on_state(self, msg: Message) -> None:
        if msg.view == self.disk["view"] and not self.is_ready():
            self.disk.update(
                log=list(msg.log), acked=msg.acked, synced=msg.view
            )
            self.commit()

    def show(self) -> Look:
        return server_look(self)


@runs_on("Views", shape="box", at=[(0.5, 0)], fixed=True)
class ViewService(Node):
    """Removes silent servers, and adds those that return after the tail."""

    def on_start(self) -> None:
        self.disk.update(FIRST_VIEW | {"joining": None} | self.disk)
        self.heard = dict.fromkeys(Server.names, self.now)

    def on_heartbeat(self, msg: Message) -> None:
        server, disk = msg.src, self.disk
        self.heard[server] = self.now
        if server == disk["joining"] and msg.synced >= disk["joined"][server]:
            disk["joining"] = None
        alive = [
            s for s in disk["chain"] if self.now - self.heard[s] <= SILENCE
        ]
        # The chain must always keep a server that has the whole log.
        if any(s != disk["joining"] for s in alive):
            if alive != disk["chain"]:
                self.announce(alive)
            elif server not in alive and not disk["joining"]:
                disk["joining"] = server
                disk["joined"] = disk["joined"] | {server: disk["view"] + 1}
                self.announce([*alive, server])
        self.send(server, "lease", at=msg.at, **self.current())

    def announce(self, chain: list[str]) -> None:
        self.disk.update(view=self.disk["view"] + 1, chain=chain)
        if self.disk["joining"] not in chain:
            self.disk["joining"] = None
        self.record("new_view", view=self.disk["view"], chain=chain)
        for node in [*chain, "Writer", "Reader"]:
            self.send(node, "view", **self.current())

    def current(self) -> dict:
        return {key: self.disk[key] for key in FIRST_VIEW}

    def on_get_view(self, msg: Message) -> None:
        self.send(msg.src, "view", **self.current())

    def show(self) -> Look:
        return Look(value=self.disk["view"], colour="purple", durable=True)


class Client(Member):
    """Records each request and its answer, for the properties to judge."""

    def on_start(self) -> None:
        super().on_start()
        self.waiting: list[int] = []

    def begin(self, server: str) -> int:
        number = self.disk["count"] = self.disk.get("count", 0) + 1
        self.waiting.append(number)
        self.record("invoke", number=number, server=server)
        return number

    def finish(self, number: int, value: int | None) -> None:
        if number in self.waiting:
            self.waiting.remove(number)
            self.disk["x"] = value
            self.record("ok", number=number, value=value)

    def time_out(self, number: int) -> None:
        if number in self.waiting:
            self.record("timeout", number=number)
            self.send("Views", "get_view")

    def show(self) -> Look:
        x = self.disk.get("x")
        return Look(value=f"x={x}" if x else "", timer=False)


@runs_on("Writer", shape="client", at=[(0, 0)], reliable=True, fixed=True)
class Writer(Client):
    def on_start(self) -> None:
        super().on_start()
        if AUTO:
            self.every(2.6, self.write)

    @command("Write", example="Writer")
    def write(self) -> None:
        """Asks the head to set x to 1, then 2, then 3 and so on."""
        head = self.disk["chain"][0]
        number = self.begin(head)
        self.send(head, "write", value=number)
        self.after(TIMEOUT, self.time_out, number)

    def on_write_ok(self, msg: Message) -> None:
        self.finish(msg.value, msg.value)

    def show(self) -> Look:
        if (latest := self.disk.get("count")) in self.waiting:
            return Look(value=Text(f"x={latest}?", "grey"), timer=False)
        return super().show()


@runs_on("Reader", shape="client", at=[(1, 0)], reliable=True, fixed=True)
class Reader(Client):
    def on_start(self) -> None:
        super().on_start()
        if AUTO:
            self.every(1.5, self.read)

    @command("Read", example="Reader")
    async def read(self, server: str = "") -> None:
        """Reads x, from a given server if one is named."""
        chain, turn = self.disk["chain"], self.disk.get("count", 0)
        server = server or chain[-1 if TAIL_READS else turn % len(chain)]
        if server not in Server.names:
            self.log(f"There is no server {server}: choose A, B or C.")
            return
        number = self.begin(server)
        try:
            reply = await self.call(server, "read", timeout=TIMEOUT)
            self.finish(number, reply.value)
        except Timeout:
            self.time_out(number)


# Properties.


@fold(RegisterHistory)
def history(x: RegisterHistory, new: NewEvents) -> None:
    """The clients' requests. One that got no answer has no end."""
    for e in new.events("invoke", "ok"):
        name = e.node, getattr(e, "number", None)
        match e.kind, e.node:
            case "invoke", "Writer":
                x.begin(name, "write", e.time, e.number, server=e.server)
            case "invoke", "Reader":
                x.begin(name, "read", e.time, server=e.server)
            case "ok", "Writer" | "Reader":
                x.end(name, e.time, e.value)


def operations(cluster: Cluster) -> list[dict]:
    """The writes, and then the reads."""
    ops = history(cluster).operations
    return sorted(ops, key=lambda op: op["op"] == "read")


@invariant(survives="crash pause partition loss duplicate latency")
def linearizable(cluster: Cluster) -> None:
    """Every read returns the latest write, as if there were only one server."""
    if bad := history(cluster).unexplained:
        value = bad["value"]
        answer = "that x is unset" if value is None else f"x = {value}"
        text = f"{bad['server']} answered {answer}"
        seen = [
            op["value"]
            for op in history(cluster).answered
            if op["end"] <= bad["start"] and op["value"]
        ]
        if seen and max(seen) != value:
            raise AssertionError(f"{text} after x = {max(seen)} was seen.")
        raise AssertionError(f"{text}, which is not linearizable.")


def logs(cluster: Cluster) -> list[tuple[str, list[int]]]:
    """The logs along the true chain, without that of a server still joining."""
    view = FIRST_VIEW | cluster["Views"].disk
    return [
        (server, cluster[server].disk["log"])
        for server in view["chain"]
        if cluster[server].disk.get("synced", 0) >= view["joined"][server]
    ]


@invariant(survives="crash pause partition loss duplicate latency")
def prefixes(cluster: Cluster) -> None:
    """Each server's log is a prefix of its predecessor's."""
    chain = logs(cluster)
    for (before, longer), (server, log) in zip(chain, chain[1:], strict=False):
        assert log == longer[: len(log)], (
            f"{server}'s log is not a prefix of {before}'s."
        )


@eventually(within=15, survives="crash pause partition loss duplicate latency")
def requests_succeed(cluster: Cluster) -> None:
    """A client that keeps sending requests gets a response."""
    for client in ("Writer", "Reader") if AUTO else ():
        for last in cluster.events("ok", "timeout", by=client, last=1):
            assert last.kind == "ok", f"{client}'s requests keep timing out."


@fold(dict)
def write_starts(times: dict[int, float], new: NewEvents) -> None:
    for e in new.events("invoke", by=Writer):
        times[e.number] = e.time


@fold(lambda: None)
def newest_write(newest: Event | None, new: NewEvents) -> Event | None:
    """The acknowledgement with the highest number."""
    for e in new.events("ok", by=Writer):
        if not newest or e.number > newest.number:
            newest = e
    return newest


@metric(unit="s")
def write_latency(cluster: Cluster) -> float | None:
    """How long the newest acknowledged write took."""
    if ok := newest_write(cluster):
        return round(ok.time - write_starts(cluster)[ok.number], 3)
    return None


@metric
def writes(cluster: Cluster) -> int:
    """Writes that were acknowledged."""
    return cluster.count("ok", by=Writer)


@metric
def timeouts(cluster: Cluster) -> int:
    """Requests that got no answer in time."""
    return cluster.count("timeout")


@metric
def chain_length(cluster: Cluster) -> int:
    """Servers in the latest view."""
    return len(true_chain(cluster))


def true_chain(cluster: Cluster) -> list[str]:
    views = cluster.events("new_view", by=ViewService, last=1)
    return views[-1].chain if views else Server.names


# The exercise's checkers.


def expect_answers(cluster: Cluster, ops: list[dict]) -> None:
    for op in ops:
        if op["end"] is None:
            sent = (e for e in cluster.sent(op["op"]) if e.dest == op["server"])
            request = next((e for e in sent if e.time == op["start"]), None)
            raise Violation(
                f"The {op['op']} sent to {op['server']} at {op['start']:.1f} s "
                "got no answer.",
                at=op["start"] + TIMEOUT,
                request=request,
            )


@checker
def reads_answered(cluster: Cluster) -> None:
    """Every read is answered."""
    expect_answers(
        cluster, [op for op in operations(cluster) if op["op"] == "read"]
    )


@checker
def answers_again(cluster: Cluster, within: float) -> None:
    """Some time after the last fault, every request is answered."""
    since = cluster.last_fault + within
    expect_answers(
        cluster, [op for op in operations(cluster) if op["start"] >= since]
    )


# Pictures.


def server_look(server: Server) -> Look:
    """The server's own idea of its role, and its log."""
    if server.id not in server.disk["chain"]:
        role = "Removed"
    elif not server.is_ready():
        role = "Joining"
    elif server.neighbour(PREDECESSOR):
        role = "Tail" if server.is_tail() else "Middle"
    else:
        role = "Alone" if server.is_tail() else "Head"
    entries = list(server.disk["log"])
    for seq in range(1, len(entries) + 1)[-4:]:
        is_stored = seq not in server.pending()
        entries[seq - 1] = Chip(entries[seq - 1], "blue", solid=is_stored)
    rows = {"log": Slots(entries, size=4)}
    if FENCE:
        rows["lease"] = Countdown(server.lease_until, LEASE, "purple")
    return Look(
        role,
        colour="blue",
        filled=server.is_tail(),
        timer=False,
        side="below",
        **rows,
    )


@stage
def arrows(cluster: Cluster) -> list[object]:
    chain = true_chain(cluster)
    path = ["Writer", *chain]
    links = [
        Link(before, after, colour="blue", arrow=True)
        for before, after in zip(path, path[1:], strict=False)
    ]
    return [f"The chain is {' → '.join(chain)}.", *links]


@message_style
def style(cluster: Cluster, msg: Event) -> Style | None:
    match msg.type:
        case "heartbeat" | "lease" | "get_view":
            return Style(hidden=True)
        case "write" | "update":
            return Style(f"x = {msg.value}", "blue")
        case "write_ok":
            return Style("stored", "blue", hollow=True)
        case "ack":
            return Style("ack", "grey", hollow=True)
        case "read":
            return Style("read", "green")
        case "read_ok":
            return Style(f"x = {msg.value}" if msg.value else "unset", "green")
        case "view":
            return Style("", "purple")
    return Style(msg.type, "orange")


@results
def summary(cluster: Cluster) -> list[object]:
    lines = Timeline(
        ["Writer", *Server.names, "Reader"],
        length=6,
        title="The path of each request",
        caption="Each arrow is one hop. Acks are dashed.",
    )
    for m in cluster.received("write", "update", "write_ok", "state", last=24):
        lines.arrow(m.src, m.cause.time, m.dest, m.time, "blue")
    for m in cluster.received("ack", last=8):
        lines.arrow(m.src, m.cause.time, m.dest, m.time, "grey", solid=False)
    for m in cluster.received("read", "read_ok", "ask", "ask_ok", last=16):
        lines.arrow(m.src, m.cause.time, m.dest, m.time, "green")
    for op in history(cluster).answered[-24:]:
        text = f"x={op['value']}" if op["value"] else "unset"
        if op is history(cluster).unexplained:
            lines.mark("Reader", op["end"], f"{text} stale", "bad")
        elif op["op"] == "read":
            lines.mark("Reader", op["end"], text, "green")
        else:
            lines.mark("Writer", op["end"], text, "blue")
    for e in cluster.events("timeout", recent=6):
        lines.mark(e.node, e.time, "timeout", "grey", solid=False)
    if answered := history(cluster).answered:
        op = answered[-1]
        took = f"{op['end'] - op['start']:.1f} s"
        return [Figure(took, f"for the latest {op['op']}"), lines]
    return [Figure(0, "requests answered so far"), lines]


@narration
def story(cluster: Cluster, e: Event) -> str | None:
    match e.type if e.kind == "send" else e.kind:
        case "invoke" if e.node == "Writer":
            return f"Writer sends x = {e.number} to the head, {e.server}."
        case "write_ok":
            return f"The tail, {e.src}, commits x = {e.value}."
        case "read_ok" if e.dest == "Reader":
            return f"{e.src} tells Reader that x is {e.value or 'unset'}."
        case "timeout":
            return f"{e.node}'s request times out."
        case "new_view":
            return f"In view {e.view}, the chain is {' → '.join(e.chain)}."
        case "state":
            return f"{e.src} transfers its log to the new tail, {e.dest}."
    return None
