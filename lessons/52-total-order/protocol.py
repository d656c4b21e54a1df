"""Three replicas of a bank account must apply commands in the same order.

This is a fixed sequencer, in the terms of Défago, Schiper and Urbán (2004).
It delivers a command before anyone else has its number, so the others can be
sure to catch up only if it recovers from a crash with its disk. Logs are never
trimmed, and the failover is wrong on purpose.
"""

from faultline import *

system("Total-order broadcast", duration=20, latency=0.8)
ORDER = param(
    "order",
    "Order",
    "sequencer",
    choices={
        "causal": "Causal only",
        "sequencer": "Sequencer",
        "failover": "Hasty failover",
    },
    help="Who orders the commands. With failover, B replaces a silent C.",
)
HOLD_BACK = param(
    "hold_back",
    "Hold-back queues",
    True,
    help="Without them, a replica delivers each command as it arrives.",
)
scenario(
    "The sequencer picks one order",
    "0s deposit A",
    "0s interest B",
    "3s interest A",
    "3s deposit B",
)
scenario(
    "Causal order splits the balances",
    "0s deposit A",
    "0s interest B",
    order="causal",
)
scenario(
    "Commands queue behind a late one",
    "0s deposit C",
    "100ms delay C.1 5s",
    "500ms interest B",
    "1s deposit B",
)
scenario(
    "The sequencer crashes and returns",
    "0s deposit A",
    "2s crash C",
    "3s interest B",
    "8s restart C",
)
scenario(
    "Two sequencers",
    "0s partition B",
    "0s deposit A",
    "0s interest B",
    order="failover",
)

OPENING_BALANCE = 1000
DEPOSIT, INTEREST = "+$100", "+1%"
PATIENCE = 4
REPAIR_INTERVAL = 15

# A command has an `operation`, the replica that is its `origin`, and a `key`
# such as "A2". Causal order adds `after`, and the sequencer a `number`.
type Command = dict


def balance_after(log: list[Command]) -> int:
    """The state machine. Interest is rounded down to whole dollars."""
    balance = OPENING_BALANCE
    for entry in log:
        balance += 100 if entry["operation"] == DEPOSIT else balance // 100
    return balance


@runs_on("A B C", at=[(0, 0), (0, 1), (1, 0.5)])
class Replica(Node):
    """Keeps a copy of the account. One replica is also the sequencer."""

    def on_start(self) -> None:
        self.disk.setdefault("delivered", [])
        self.disk.setdefault("own", [])  # The commands that began here.
        self.disk.setdefault("sequencer", None if ORDER == "causal" else "C")
        self.disk.setdefault("next", 1)  # The number to deliver next.
        self.held: list[Command] = []
        self.every(REPAIR_INTERVAL, self.repair)

    # Broadcasting.

    @command("Deposit $100 at A", example="A")
    def deposit(self) -> None:
        """Broadcasts the command to add $100."""
        self.issue(DEPOSIT)

    @command("Add 1% at B", example="B")
    def interest(self) -> None:
        """Broadcasts the command to add 1% interest."""
        self.issue(INTEREST)

    def issue(self, operation: str) -> None:
        key = f"{self.id}{len(self.disk['own']) + 1}"
        entry = {"operation": operation, "origin": self.id, "key": key}
        self.disk["own"].append(entry)
        self.record("issued", **entry)
        if ORDER == "causal":
            # A vector clock would say the same in less space.
            self.publish({**entry, "after": self.delivered_keys()})
        else:
            self.submit()
        if ORDER == "failover" and self.id == "B":
            self.after(PATIENCE, self.take_over_unless_delivered, key)

    def submit(self) -> None:
        """Sends all our pending commands, so that none overtakes another."""
        if self.disk["sequencer"] == self.id:
            self.sequence(self.pending())
        elif self.pending():
            self.send(self.disk["sequencer"], "submit", entries=self.pending())

    def on_submit(self, msg: Message) -> None:
        if self.disk["sequencer"] == self.id:
            self.sequence(msg.entries)

    def sequence(self, entries: list[Command]) -> None:
        """Numbers new commands. Delivering each one here advances `next`."""
        for entry in entries:
            if entry["key"] not in self.delivered_keys():
                self.publish({**entry, "number": self.disk["next"]})

    def publish(self, entry: Command) -> None:
        self.receive(entry)
        for peer in self.peers:
            self.forward(peer, entry)

    def forward(self, peer: str, entry: Command) -> None:
        self.send(peer, "command", number=entry.get("number"), entry=entry)

    # Delivering.

    def on_command(self, msg: Message) -> None:
        self.receive(msg.entry)

    def receive(self, entry: Command) -> None:
        if entry in self.held or entry["key"] in self.delivered_keys():
            return
        self.held.append(entry)
        self.held.sort(key=lambda one: one.get("number", 0))
        if not self.is_ready(entry):
            self.record("held", **entry)
        # Each delivery may release another command.
        while ready := [one for one in self.held if self.is_ready(one)]:
            self.held.remove(ready[0])
            self.deliver(ready[0])

    def is_ready(self, entry: Command) -> bool:
        if not HOLD_BACK:
            return True
        if ORDER == "causal":
            return set(entry["after"]) <= set(self.delivered_keys())
        return entry["number"] == self.disk["next"]

    def deliver(self, entry: Command) -> None:
        self.disk["delivered"].append(entry)
        self.disk["next"] += 1
        balance = balance_after(self.disk["delivered"])
        self.record("delivered", balance=balance, **entry)

    def delivered_keys(self) -> list[str]:
        return [entry["key"] for entry in self.disk["delivered"]]

    def pending(self) -> list[Command]:
        done = self.delivered_keys()
        return [one for one in self.disk["own"] if one["key"] not in done]

    # Recovering from lost messages.

    def repair(self) -> None:
        """Repeats our requests, and asks the others for what we lack."""
        self.submit()
        self.broadcast("have", delivered=self.delivered_keys())

    def on_have(self, msg: Message) -> None:
        for entry in self.disk["delivered"]:
            if entry["key"] not in msg.delivered:
                self.forward(msg.src, entry)

    # The hasty failover, which is wrong: B cannot know which numbers C has
    # used, or whether C has stopped.

    def take_over_unless_delivered(self, key: str) -> None:
        if key not in self.delivered_keys():
            self.disk["sequencer"], self.held = self.id, []
            self.broadcast("takeover")
            self.submit()

    def on_takeover(self, msg: Message) -> None:
        self.disk["sequencer"] = msg.src
        self.submit()

    def show(self) -> Look:
        is_sequencer = self.disk["sequencer"] == self.id
        return Look(
            "Sequencer" if is_sequencer else "",
            value=f"${balance_after(self.disk['delivered']):,}",
            leader=is_sequencer,
            durable=True,
            timer=False,
        )


class Logs:
    """What the replicas have delivered, checked one command at a time."""

    def __init__(self) -> None:
        self.issued: set[str] = set()
        self.order = {name: [] for name in Replica.names}
        self.has = {name: set() for name in Replica.names}
        self.lacks = {name: {} for name in Replica.names}  # Oldest first.
        self.disagreement = ""
        self.mistake = ""

    def issue(self, e: Event) -> None:
        self.issued.add(e.key)
        for replica in Replica.names:
            if e.key not in self.has[replica]:
                self.lacks[replica].setdefault(e.key, e)

    def deliver(self, e: Event) -> None:
        if e.key not in self.issued:
            self.mistake = f"{e.node} made up a command."
        elif e.key in self.has[e.node] and not self.mistake:
            self.mistake = f"{e.node} repeated a command."
        self.order[e.node].append(e)
        self.has[e.node].add(e.key)
        self.lacks[e.node].pop(e.key, None)
        if not self.disagreement:
            self.disagreement = self.compare(len(self.order[e.node]))

    def compare(self, place: int) -> str:
        first, *others = [
            log[place - 1] for log in self.order.values() if len(log) >= place
        ]
        for e in others:
            if e.key != first.key:
                return f"{first.node} and {e.node} disagree on command {place}."
        return ""


@fold(Logs)
def logs(known: Logs, new: NewEvents) -> None:
    for e in new.events("issued", "delivered"):
        if e.kind == "issued":
            known.issue(e)
        else:
            known.deliver(e)


@invariant(survives="crash pause partition loss latency duplicate")
def same_order(cluster: Cluster) -> None:
    """Of any two delivered sequences, one is a prefix of the other."""
    disagreement = logs(cluster).disagreement
    assert not disagreement, disagreement


@invariant(survives="crash pause partition loss latency duplicate")
def delivered_once(cluster: Cluster) -> None:
    """A replica delivers only commands that were issued, and each only once."""
    mistake = logs(cluster).mistake
    assert not mistake, mistake


@eventually(
    within=REPAIR_INTERVAL + 10, survives="crash pause partition loss latency"
)
def all_delivered(cluster: Cluster) -> None:
    """Every replica delivers every command."""
    for replica, missing in logs(cluster).lacks.items():
        for e in missing.values():
            raise AssertionError(f"{replica} lacks {e.node}'s {e.operation}.")


def balances(cluster: Cluster) -> list[int]:
    delivered = logs(cluster).order.values()
    return [log[-1].balance if log else OPENING_BALANCE for log in delivered]


@metric
def highest_balance(cluster: Cluster) -> int:
    """The highest balance at any replica, in dollars."""
    return max(balances(cluster))


@metric
def lowest_balance(cluster: Cluster) -> int:
    """The lowest balance at any replica, in dollars."""
    return min(balances(cluster))


@metric
def deliveries(cluster: Cluster) -> int:
    """Commands delivered, summed over the replicas."""
    return cluster.count("delivered")


@metric
def held_back(cluster: Cluster) -> int:
    """How often a command has had to wait in a hold-back queue."""
    return cluster.count("held")


@metric
def balance_gap(cluster: Cluster) -> int:
    """How far apart the replicas' balances are, in dollars."""
    return max(balances(cluster)) - min(balances(cluster))


# The pictures.

COLOURS = {DEPOSIT: "blue", INTEREST: "green"}


def label(entry: Command) -> str:
    number = f"#{entry['number']} " if "number" in entry else ""
    return number + entry["operation"]


def short_label(entry: Command) -> str:
    if "number" in entry:
        return f"#{entry['number']}"
    return "$" if entry["operation"] == DEPOSIT else "%"


@stage
def queues(cluster: Cluster) -> list[object]:
    # Longer logs get shorter labels, so that their columns still line up.
    is_long = cluster.count("issued") > 2
    name, size = (short_label, 5) if is_long else (label, 2)

    def chips(entries: list[Command], solid: bool) -> list[Chip]:
        return [Chip(name(e), COLOURS[e["operation"]], solid) for e in entries]

    rows = []
    for node in cluster.all(Replica):
        # The entries that do not fit are only counted.
        held = list(getattr(node, "held", []))
        held[:2] = chips(held[:2], solid=False)
        log = list(node.disk.get("delivered", []))
        log[-size:] = chips(log[-size:], solid=True)
        rows.append([node.id, Tray(held, size=2), Slots(log, size=size)])
    legend = Legend({"deposit": "blue", "interest": "green"})
    return [legend, Table(["", "Hold-back queue", "Delivered"], rows)]


@message_style
def style(cluster: Cluster, msg: Event) -> Style:
    match msg.type:
        case "command":
            return Style(label(msg.entry), COLOURS[msg.entry["operation"]])
        case "submit":
            operation = msg.entries[-1]["operation"]
            return Style(operation, COLOURS[operation])
        case "takeover":
            return Style("takeover", "purple")
    return Style("", "grey")


@results
def summary(cluster: Cluster) -> list[object]:
    lines = Timeline(
        Replica.names,
        5,
        title="Balance after each delivery",
        caption="Blue is a deposit and green is interest.",
    )
    for e in cluster.received("command", "submit", recent=5):
        is_command = e.type == "command"
        entry = e.entry if is_command else e.entries[-1]
        colour = COLOURS[entry["operation"]]
        lines.arrow(e.src, e.cause.time, e.dest, e.time, colour, is_command)
    for e in cluster.events("held", recent=5):
        lines.mark(e.node, e.time, "held", COLOURS[e.operation], solid=False)
    # A queue empties in an instant, so only its last balance has room.
    delivered = cluster.events("delivered", recent=5)
    latest = {(e.node, e.time): e for e in delivered}
    for e in latest.values():
        lines.mark(e.node, e.time, f"${e.balance:,}", COLOURS[e.operation])

    low, high = lowest_balance(cluster), highest_balance(cluster)
    if low == high:
        return [Figure(f"${low:,}", "at every replica"), lines]
    if logs(cluster).disagreement:
        return [Figure(f"${high - low:,}", "apart: diverged", "bad"), lines]
    return [Figure(f"${high - low:,}", "apart: a replica is behind"), lines]


@narration
def story(cluster: Cluster, e: Event) -> str | None:
    match e.kind:
        case "issued":
            return f"{e.node} is given the command {e.operation}."
        case "held":
            return f"{e.node} holds back {label(vars(e))}."
        case "delivered":
            return f"{e.node} delivers {label(vars(e))}, making ${e.balance:,}."
        case "send" if e.type == "submit":
            return f"{e.node} asks {e.dest} to number its command."
        case "send" if e.type == "takeover":
            return f"{e.node} stops waiting, and makes itself the sequencer."
    return None
