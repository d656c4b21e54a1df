"""Two doctors run transactions on a multi-version database."""

import random

from faultline import *

system("Isolation levels", duration=24, latency=0.25)

LEVEL = param(
    "level",
    "Isolation level",
    "ser",
    choices={"rc": "Read committed", "si": "Snapshot", "ser": "Serializable"},
    help="What a transaction reads, and what makes it abort.",
)
BUSY = param("busy", "Keep working", True, help="Run random transactions.")

scenario("Normal operation")
scenario("Lost updates", level="rc", seed=3)
scenario("Write skew", level="si", seed=12)

ACTIONS = ["admit", "leave", "join", "check"]
LEVELS = {
    "rc": "Read committed",
    "si": "Snapshot isolation",
    "ser": "Serializable",
}
INITIAL = {"Alice": "on", "Bob": "on", "patients": 0}
COLOURS = {"A": "blue", "B": "green"}


@runs_on("DB", shape="storage", at=[(1, 0.5)])
class Database(Node):
    """Keeps every version of each row, and decides who may commit."""

    def on_start(self) -> None:
        # A key's versions are (timestamp, value, writer), oldest first.
        for key, value in INITIAL.items():
            self.disk.setdefault(key, [(0, value, "")])
        self.history = self.disk.setdefault("history", [])

    def on_begin(self, msg: Message) -> None:
        self.reply(msg, snapshot=len(self.history))

    def on_read(self, msg: Message) -> None:
        versions = self.disk[msg.key]
        if LEVEL != "rc":
            versions = [one for one in versions if one[0] <= msg.snapshot]
        self.reply(msg, value=versions[-1][1], version=versions[-1])

    def on_commit(self, msg: Message) -> None:
        txn = dict(msg.txn, commit=len(self.history) + 1)
        if all(old["name"] != txn["name"] for old in self.history):
            if not self.may_commit(txn):
                self.reply(msg, "aborted")
                return
            self.history.append(txn)
            for key, value in txn["writes"].items():
                self.disk[key].append((txn["commit"], value, txn["name"]))
        self.reply(msg, "committed")

    def may_commit(self, txn: dict) -> bool:
        """Whether the rows that matter are unchanged since its snapshot."""
        if LEVEL == "rc" or not txn["writes"]:
            return True
        keys = set(txn["writes"])  # The first committer wins.
        if LEVEL == "ser":
            keys.update(txn["reads"])
        return all(self.disk[key][-1][0] <= txn["snapshot"] for key in keys)

    def show(self) -> Look:
        return Look(LEVELS[LEVEL], colour="grey", side="below")


@runs_on("Alice Bob", shape="client", at=[(0, 0), (0, 1)], fixed=True)
class Doctor(Node):
    """Runs one transaction at a time, and sends its writes at the end."""

    async def on_start(self) -> None:
        self.role = "idle"
        self.txn = {"reads": {}, "writes": {}}
        while BUSY:
            await self.sleep(random.uniform(0, 1))
            await self.transact(random.choice(ACTIONS))

    @command("Run a transaction", example="Alice leave")
    async def transact(self, action: str) -> None:
        """Runs admit, leave, join or check, once the doctor is free."""
        if action not in ACTIONS:
            self.log(f"The transactions are {', '.join(ACTIONS)}.")
            return
        while self.role in ACTIONS:
            await self.sleep(0.1)
        self.disk["count"] = self.disk.get("count", 0) + 1
        name = f"{self.id[0]}{self.disk['count']}"
        writes = {}
        self.txn = {"name": name, "reads": {}, "writes": writes}
        self.role = action
        self.record("begin", action=action)
        reply = await self.ask("begin")
        self.txn["snapshot"] = reply.snapshot
        if action == "admit":
            writes["patients"] = await self.read("patients") + 1
        elif action == "join":
            await self.read(self.id)
            writes[self.id] = "on"
        else:
            rota = [await self.read(doctor) for doctor in self.ids]
            if action == "leave" and rota == ["on", "on"]:
                writes[self.id] = "off"
        await self.sleep(1)  # Other work, during which the data can change.
        outcome = await self.ask("commit", txn=self.txn)
        self.role = outcome.type
        self.record(self.role, name=name)

    async def read(self, key: str) -> int | str:
        reply = await self.ask("read", key=key, snapshot=self.txn["snapshot"])
        self.txn["reads"][key] = reply.version
        return reply.value

    async def ask(self, request: str, **fields: object) -> Message:
        """Repeats a request until the database answers."""
        while True:
            try:
                return await self.call("DB", request, timeout=2, **fields)
            except Timeout:
                self.log(f"Sending {request} again.")

    def show(self) -> Look:
        rows = {} if LEVEL == "rc" else {"snapshot": self.txn.get("snapshot")}
        return Look(
            self.role,
            colour="bad" if self.role == "aborted" else COLOURS[self.id[0]],
            filled=self.role in ACTIONS,
            timer=False,
            **rows,
        )


def transactions(cluster: Cluster) -> dict[str, dict]:
    """What the doctors have asked to commit, in check_isolation's form."""
    ends = cluster.events("committed", "aborted", by=Doctor)
    statuses = {e.name: e.kind for e in ends}
    history = {}
    for txn in (msg.txn for msg in cluster.sent("commit", by=Doctor)):
        # The checker needs unique values, so a version goes by its writer.
        name = txn["name"]
        status = statuses.get(txn["name"], "unknown")
        ops = [("r", key, one[2] or None) for key, one in txn["reads"].items()]
        ops += [("w", key, name) for key in txn["writes"]]
        history[name] = {"name": name, "status": status, "start": 0, "ops": ops}
    return history


class SerialOrder:
    """An order that explains the committed transactions, built as they end."""

    def __init__(self) -> None:
        self.is_valid = True
        self.order: list[dict] = []
        self.writers = dict.fromkeys(INITIAL, "")  # Of each row, at the end.
        self.asked: dict[str, dict] = {}  # All that have asked to commit.
        self.unplaced: dict[str, dict] = {}

    def place(self, txn: dict) -> bool:
        """Inserts a transaction as late as its reads allow, if it can."""
        read_from = {key: version[2] for key, version in txn["reads"].items()}
        # One whose write it read has committed, even if its doctor is unaware.
        for name in list(self.unplaced):
            is_source = name in self.unplaced and name in read_from.values()
            if is_source and not self.place(self.unplaced.pop(name)):
                return False
        writers, position = dict(self.writers), len(self.order)
        while any(writers[key] != read_from[key] for key in read_from):
            position -= 1
            if position < 0:
                return False
            later = self.order[position]
            if any(key in later["reads"] for key in txn["writes"]):
                return False
            for key in later["writes"]:  # A doctor reads what it overwrites.
                writers[key] = later["reads"][key][2]
        self.order.insert(position, txn)
        self.writers.update(dict.fromkeys(txn["writes"], txn["name"]))
        return True


@fold(SerialOrder)
def serial_order(serial: SerialOrder, new: NewEvents) -> None:
    for msg in new.sent("commit", by=Doctor):
        name = msg.txn["name"]
        if name not in serial.asked:
            serial.asked[name] = serial.unplaced[name] = msg.txn
    for e in new.events("committed", "aborted", by=Doctor):
        txn = serial.unplaced.pop(e.name, None)
        if e.kind == "aborted" and not txn:  # Another has read its write.
            serial.is_valid = False
        elif e.kind == "committed" and txn and serial.is_valid:
            serial.is_valid = serial.place(txn)


def anomaly(cluster: Cluster) -> Anomaly | None:
    """Searches the whole history only if the running order has failed."""
    if serial_order(cluster).is_valid:
        return None
    return check_isolation(transactions(cluster).values(), "serializable")


@fold(lambda: None)
def first_anomaly(found: Anomaly | None, new: NewEvents) -> Anomaly | None:
    """No later transaction can undo an anomaly, so the search ends there."""
    return found or anomaly(new.cluster)


@invariant(survives="crash partition pause loss latency duplicate slow clock")
def serializable(cluster: Cluster) -> None:
    """Some serial order explains what the committed transactions read."""
    found = first_anomaly(cluster)
    assert not found, f"Not serializable: {found.name}."


@eventually(within=15, survives="crash partition pause loss latency duplicate")
def a_transaction_ends(cluster: Cluster) -> None:
    """While transactions are running, one of them commits or is aborted."""
    ends = cluster.events("committed", "aborted", by=Doctor, last=1)
    requests = cluster.sent(by=Doctor, last=1)
    if ends and ends[-1].index > requests[-1].index:
        return  # The wait starts again with the next request.
    for doctor in cluster.running(Doctor):
        role = doctor.role
        assert role not in ACTIONS, f"{doctor.id}'s {role} has not ended."


@metric
def commits(cluster: Cluster) -> int:
    """How many transactions have committed."""
    return cluster.count("committed", by=Doctor)


@metric
def aborts(cluster: Cluster) -> int:
    """How many transactions have been aborted."""
    return cluster.count("aborted", by=Doctor)


def effect(txn: dict) -> str:
    for key, value in txn["writes"].items():
        if key == "patients":
            return f"count = {value}"
        return "joins" if value == "on" else "leaves rota"
    return "reads rota"


class Clashes:
    """Writers that read the same versions, and so missed each other's write."""

    def __init__(self) -> None:
        self.first: dict[str, str] = {}  # The first writer with these reads.
        self.found: dict[str, Figure] = {}


@fold(Clashes)
def clashes(known: Clashes, new: NewEvents) -> None:
    asked = serial_order(new.cluster).asked
    for e in new.events("committed", by=Doctor):
        txn = asked[e.name]
        if not txn["writes"]:
            continue
        rival = known.first.setdefault(str(txn["reads"]), e.name)
        if rival != e.name:
            words = "Write skew", "each left, relying on the other"
            if n := txn["writes"].get("patients"):
                words = "Lost update", f"both read {n - 1} and wrote {n}"
            known.found[rival] = known.found[e.name] = Figure(*words, "bad")


def timeline(cluster: Cluster, clashing: dict) -> Timeline:
    asked = serial_order(cluster).asked
    caption = (
        "The doctors share a patient count and an on-call rota. Blue: "
        "committed. Orange: missed the other's write. Dashed: running."
    )
    title = "Two doctors' transactions"
    later = {}
    lines = Timeline(Doctor.names, title=title, caption=caption)
    kinds = "begin", "committed", "aborted", "crash"
    events = []
    for doctor in Doctor.names:
        events += cluster.events(*kinds, by=doctor, last=22)
    for e in sorted(events, key=lambda event: event.index, reverse=True):
        end = later.get(e.node)
        later[e.node] = e
        if e.kind != "begin":
            continue
        span = e.node, e.time, end and end.time
        if end and end.kind == "committed":
            colour = "bad" if end.name in clashing else "sky"
            lines.span(*span, effect(asked[end.name]), colour)
        elif end:
            lines.span(*span, end.kind, "grey")
        else:
            lines.span(*span, "running", "grey", solid=False)
    return lines


@results
def summary(cluster: Cluster) -> list[object]:
    clashing = clashes(cluster).found
    share = f"{aborts(cluster)} of {aborts(cluster) + commits(cluster)}"
    count = share if commits(cluster) else aborts(cluster)
    figure = Figure(count, "transactions aborted")
    if clashing:
        figure = next(reversed(clashing.values()))
    elif found := first_anomaly(cluster):
        figure = Figure(found.name.capitalize(), "", "bad")
    return [figure, timeline(cluster, clashing)]


def use(doctor: NodeView, key: str) -> Tile | str:
    """What a doctor's latest transaction has done with a row."""
    if doctor.status == "down" or key not in doctor.txn["reads"]:
        return ""
    commit, value, _ = doctor.txn["reads"][key]
    note = f"from v{commit}"
    if key not in doctor.txn["writes"]:
        return Tile(f"read: {value}", note=note)
    change = f"{value} → {doctor.txn['writes'][key]}"
    if doctor.role == "aborted":
        return Tile(change, "bad", note, sign="cross", solid=False)
    colour = COLOURS[doctor.id[0]]
    return Tile(change, colour, note, solid=doctor.role == "committed")


@stage
def versions(cluster: Cluster) -> list[object]:
    rows = []
    for key in INITIAL:
        tiles = list(cluster["DB"].disk.get(key, []))
        tiles[-3:] = [
            Tile(f"v{commit}: {value}", COLOURS.get(writer[:1], "grey"))
            for commit, value, writer in tiles[-3:]
        ]
        uses = [use(doctor, key) for doctor in cluster.all(Doctor)]
        rows.append([key, Slots(tiles, size=3), *uses])
    return [Table(["Row", "Versions", "By Alice", "By Bob"], rows)]


@message_style
def style(cluster: Cluster, msg: Event) -> Style:
    match msg.type:
        case "begin_ok":
            return Style(
                "begun" if LEVEL == "rc" else f"snapshot {msg.snapshot}"
            )
        case "read":
            return Style(f"read {msg.key}")
        case "read_ok":
            return Style(f"v{msg.version[0]}: {msg.value}")
        case "aborted":
            return Style(colour="bad")
    return Style()


@narration
def story(cluster: Cluster, e: Event) -> str | None:
    match e.kind:
        case "begin":
            return f"{e.node} begins the transaction “{e.action}”."
        case "committed":
            writes = cluster[e.node].txn["writes"].items()
            what = " and ".join(f"{key} = {value}" for key, value in writes)
            return f"{e.node} commits {what or 'without writing anything'}."
        case "aborted":
            return f"The database aborts {e.node}'s transaction."
    return None


# The exercise's checkers. A program replaces the database, so they rely on
# messages and on what the doctors record.


def beginnings(cluster: Cluster) -> dict[str, Event]:
    """The event with which each transaction began, by its name."""
    return {
        f"{doctor[0]}{count}": event
        for doctor in Doctor.names
        for count, event in enumerate(cluster.events("begin", by=doctor), 1)
    }


def described(cluster: Cluster, name: str) -> str:
    begin = beginnings(cluster)[name]
    return f"{begin.node}'s {begin.action} ({name})"


def submitted_before(cluster: Cluster, event: Event) -> list[dict]:
    """The transactions that had asked to commit before an event."""
    requests = cluster.sent("commit", by=Doctor)
    names = {msg.txn["name"] for msg in requests if msg.index < event.index}
    return [txn for name, txn in transactions(cluster).items() if name in names]


@checker
def no_cycle_commits(cluster: Cluster) -> None:
    """The same as serializable, but names the commit that violates it."""
    if not anomaly(cluster):
        return
    history = transactions(cluster)
    for txn in history.values():
        txn["status"] = "unknown"
    for end in cluster.events("committed", "aborted", by=Doctor):
        history[end.name]["status"] = end.kind
        if found := check_isolation(history.values(), "serializable"):
            cycle = found.text
            for key in INITIAL:  # A bare “Bob” would be taken for the doctor.
                cycle = cycle.replace(key, f"the row “{key}”")
            raise Violation(
                f"At {end.time:.1f} s, {described(cluster, end.name)} was "
                f"{end.kind}, which leaves no serial order ({found.name}): "
                f"{cycle}.",
                at=end.time,
                node=end.node,
            )


@checker
def no_needless_aborts(cluster: Cluster) -> None:
    """A transaction is aborted only if it fits into no serial order."""
    for end in cluster.events("aborted", by=Doctor):
        # One whose outcome is unknown may have committed, and been the reason.
        history = [
            dict(txn, status="committed")
            for txn in submitted_before(cluster, end)
            if txn["status"] != "aborted" or txn["name"] == end.name
        ]
        if not check_isolation(history, "serializable"):
            raise Violation(
                f"At {end.time:.1f} s, {described(cluster, end.name)} was "
                "aborted, although it forms no cycle with the committed "
                "transactions.",
                at=end.time,
                node=end.node,
            )


def exchanges(cluster: Cluster) -> list[tuple[Event, Event | None]]:
    """Each request that the database received, with its immediate reply."""
    replies = {
        (msg.dest, getattr(msg, "in_reply_to", None), msg.time): msg
        for msg in cluster.sent(by=Database)
    }
    return [
        (msg, replies.get((msg.src, msg.msg_id, msg.time)))
        for msg in cluster.received(by=Database)
        if msg.src in Doctor.names
    ]


@checker
def answers_at_once(cluster: Cluster) -> None:
    """The database makes no request wait, and decides every commit."""
    for request, reply in exchanges(cluster):
        what = f"{request.src}'s {request.type} request at {request.time:.1f} s"
        if reply is None:
            raise Violation(f"DB did not answer {what}.", at=request.time)
        is_decision = reply.type in ("committed", "aborted")
        if request.type == "commit" and not is_decision:
            text = f"DB answered {what} with “{reply.type}”."
            raise Violation(text, at=request.time)


@checker
def snapshot_reads(cluster: Cluster) -> None:
    """A snapshot holds all commits so far, and reads return its versions."""
    snapshots = [{key: [0, value, ""] for key, value in INITIAL.items()}]
    committed = set()
    for request, reply in exchanges(cluster):
        if reply is None:
            return  # That violates answers_at_once.
        count = len(committed)
        due = {}
        if request.type == "begin":
            what = "begin request"
            due = {"snapshot": count}
        elif request.type == "read" and request.snapshot in range(count + 1):
            version = snapshots[request.snapshot][request.key]
            what = f"read of the row “{request.key}”"
            due = {"value": version[1], "version": version}
        elif request.type == "commit" and reply.type == "committed":
            name = request.txn["name"]
            writes = request.txn["writes"]
            if name not in committed:
                committed.add(name)
                new = {key: [count + 1, writes[key], name] for key in writes}
                snapshots.append(snapshots[-1] | new)
        for field, wanted in due.items():
            if (given := getattr(reply, field, None)) != wanted:
                raise Violation(
                    f"At {reply.time:.1f} s, DB answered {request.src}'s "
                    f"{what} with the {field} {given} instead of {wanted}.",
                    at=reply.time,
                )
