"""What silence hides: two generals, a failure detector and consensus.

These are three separate protocols, and the parameter `problem` chooses one.

The third is Lamport's Paxos for a single value, with shortcuts that are safe
only for three nodes. Stalling it illustrates FLP, but does not prove it.
"""

from faultline import *

system(
    "Two generals and FLP",
    duration=14,
    latency=0.4,
    links="A-B Server-Monitor P-Q Q-R R-P",
)
PROBLEM = param(
    "problem",
    "Problem",
    "handshake",
    choices={
        "handshake": "Generals: handshake",
        "copies": "Generals: copies",
        "detector": "Failure detector",
        "consensus": "Consensus",
    },
    help="Each has nodes of its own; the others are idle and hidden.",
)
MESSAGES = param("messages", "Messengers", 2, (1, 6), help="For the generals.")
TIMEOUT = param(
    "timeout", "Timeout", 2.0, (0.5, 8), unit="s", help="Not for the generals."
)
GROWS = param("grows", "Growing timeouts", True, help="Wait longer each time.")

scenario("Every messenger arrives", messages=4)
scenario(
    "The last messenger is lost",
    "0s latency 1000-1000ms",
    "3500ms cut B>A",
    messages=4,
)
scenario(
    "Five copies at 30% loss",
    "0s loss 30",
    problem="copies",
    messages=5,
    seed=5,
)
scenario(
    "A slow server is suspected",
    "2s pause Server",
    "5s resume Server",
    problem="detector",
)
scenario("Consensus survives a crash", "300ms crash P", problem="consensus")
scenario(
    "Fixed timeouts never decide",
    "0s latency 900-900ms",
    problem="consensus",
    grows=False,
)
scenario("Growing timeouts decide", "0s latency 900-900ms", problem="consensus")

HAS_GENERALS = PROBLEM in ("handshake", "copies")
START = 0.1
DAWN = MESSAGES + 1
HEARTBEAT_INTERVAL = 0.8
WISHES = {"P": "tea", "Q": "milk", "R": "juice"}


# Two generals: messages may be lost.


@runs_on("A B", at=[(0, 0.5), (1, 0.5)])
class General(Node):
    """Must attack at dawn together with the other general, or not at all."""

    def on_start(self) -> None:
        if not HAS_GENERALS or "decision" in self.disk:
            return
        self.disk.setdefault("heard", [])
        self.after(max(0, DAWN - self.now), self.decide)
        if self.id == "A":
            for copy in range(MESSAGES if PROBLEM == "copies" else 1):
                self.after(START + copy, self.dispatch, copy + 1)

    def dispatch(self, number: int) -> None:
        self.broadcast("messenger", number=number)

    def on_messenger(self, msg: Message) -> None:
        """In a handshake, each message acknowledges the one before it."""
        if "decision" in self.disk or msg.number in self.disk["heard"]:
            return
        self.disk["heard"] = [*self.disk["heard"], msg.number]
        if PROBLEM == "handshake" and msg.number < MESSAGES:
            self.dispatch(msg.number + 1)

    def expected(self) -> range:
        """B gets a handshake's odd messages, and A its even ones."""
        return range(1 if self.id == "B" else 2, MESSAGES + 1, 2)

    def decide(self) -> None:
        heard = self.disk["heard"]
        if PROBLEM == "handshake":
            attacks = all(number in heard for number in self.expected())
        else:
            attacks = self.id == "A" or len(heard) > 0
        self.disk["decision"] = "attacks" if attacks else "stays"
        self.record("decide", value=self.disk["decision"])

    def show(self) -> Look:
        return general_look(self) if HAS_GENERALS else Look(hidden=True)


# Failure detection: a late heartbeat looks like a crash.


@runs_on("Server", at=[(0, 0.5)])
class Watched(Node):
    def on_start(self) -> None:
        if PROBLEM == "detector":
            self.every(HEARTBEAT_INTERVAL, self.send, "Monitor", "heartbeat")

    def show(self) -> Look:
        return Look(colour="blue", timer=False, hidden=PROBLEM != "detector")


@runs_on("Monitor", at=[(1, 0.5)], reliable=True)
class Detector(Node):
    """Suspects the server whenever it has been silent for too long."""

    def on_start(self) -> None:
        self.suspects = False
        self.timeout = TIMEOUT
        if PROBLEM == "detector":
            self.timer = self.after(self.timeout, self.suspect)
            self.record("trust")

    def suspect(self) -> None:
        self.suspects = True
        self.record("suspect")

    def on_heartbeat(self, msg: Message) -> None:
        if self.suspects:
            self.suspects = False
            self.record("trust")
            if GROWS:
                self.timeout += TIMEOUT
        self.timer.restart(self.timeout)

    def show(self) -> Look:
        return Look(
            "suspects" if self.suspects else "trusts",
            value=f"{self.timeout:g} s",
            colour="orange" if self.suspects else "green",
            filled=True,
            hidden=PROBLEM != "detector",
        )


# Consensus: safe under any delays, but live only under bounded ones.


def leader_of(ballot: int) -> str:
    return Member.names[(ballot - 1) % 3]


def time_allowed(ballot: int) -> float:
    return TIMEOUT * ballot if GROWS else TIMEOUT


@runs_on("P Q R", at=[(0, 1), (0.5, 0), (1, 1)])
class Member(Node):
    """Paxos, in which three nodes take turns to lead a ballot.

    Each node is also an acceptor. A leader promises and votes in its own
    ballot, so one other node is enough to make a majority.
    """

    def on_start(self) -> None:
        self.disk.setdefault("ballot", 0)
        self.disk.setdefault("vote", (0, None))
        self.is_preparing = False
        if PROBLEM == "consensus" and "decision" not in self.disk:
            self.timer = self.after(START, self.next_ballot)

    def next_ballot(self) -> None:
        """Gives up on the leader, which may have crashed or may be slow."""
        ballot = self.disk["ballot"] + 1
        self.enter(ballot)
        if leader_of(ballot) == self.id:
            self.is_preparing = True
            self.broadcast("prepare", ballot=ballot)

    def enter(self, ballot: int) -> None:
        """Promises to take no further part in lower ballots."""
        self.disk["ballot"] = ballot
        self.is_preparing = False
        self.timer.restart(time_allowed(ballot))
        self.record("enter", ballot=ballot)

    def joins(self, msg: Message) -> bool:
        """Takes part in a leader's ballot, unless it is too late for that."""
        if "decision" in self.disk:
            self.send(msg.src, "decided", value=self.disk["decision"])
            return False
        if msg.ballot > self.disk["ballot"]:
            self.enter(msg.ballot)
        return msg.ballot == self.disk["ballot"]

    def on_prepare(self, msg: Message) -> None:
        if self.joins(msg):
            last, value = self.disk["vote"]
            self.reply(
                msg, "promise", ballot=msg.ballot, last=last, value=value
            )

    def on_promise(self, msg: Message) -> None:
        """Proposes the value of the majority's latest vote, if there is one."""
        if self.is_preparing and msg.ballot == self.disk["ballot"]:
            self.is_preparing = False
            last, value = self.disk["vote"]
            if msg.last > last:
                value = msg.value
            value = value or WISHES[self.id]
            self.disk["vote"] = (msg.ballot, value)
            self.broadcast("accept", ballot=msg.ballot, value=value)

    def on_accept(self, msg: Message) -> None:
        """This vote and the leader's are a majority, so the value is chosen.

        The vote need not be stored: a node that has decided makes no more
        promises, and answers every later ballot with its decision.
        """
        if self.joins(msg):
            self.decide(msg.value)
            self.broadcast("decided", value=msg.value)

    def on_decided(self, msg: Message) -> None:
        if "decision" not in self.disk:
            self.decide(msg.value)

    def decide(self, value: str) -> None:
        self.disk["decision"] = value
        self.is_preparing = False
        self.timer.cancel()
        self.record("decide", value=value, ballot=self.disk["ballot"])

    def show(self) -> Look:
        ballot, decision = self.disk["ballot"], self.disk.get("decision")
        return Look(
            f"chose {decision}" if decision else f"ballot {ballot}",
            colour="green" if decision else ballot_colour(ballot),
            filled=bool(decision),
            leader=not decision and ballot > 0 and leader_of(ballot) == self.id,
            side="left" if self.id == "P" else "right",
            hidden=PROBLEM != "consensus",
        )


# Properties and metrics. No protocol can keep the first two invariants under
# the faults that they name and still be useful, so expect the search to win.


@invariant(survives="loss duplicate")
def attack_together(cluster: Cluster) -> None:
    """Both generals attack, or neither does."""
    who = {e.value: e.node for e in cluster.events("decide", by=General)}
    assert len(who) <= 1, f"General {who['attacks']} attacks alone."


@invariant(survives="crash pause latency loss")
def accuracy(cluster: Cluster) -> None:
    """The server is not suspected before it crashes."""
    crashes = cluster.events("crash", by="Server")
    assert crashes or not suspicions(cluster), (
        "Monitor has suspected a live server."
    )


@invariant(survives="crash pause partition latency loss duplicate")
def agreement(cluster: Cluster) -> None:
    """P, Q and R never decide on different values."""
    values = sorted({e.value for e in cluster.events("decide", by=Member)})
    assert len(values) <= 1, f"Both {' and '.join(values)} were decided."


@eventually(within=DAWN + 1, survives="loss duplicate")
def attack_happens(cluster: Cluster) -> None:
    """If no messenger is lost, both generals attack."""
    if not cluster.lost("messenger"):
        assert attackers(cluster) == 2, "The generals have not both attacked."


@eventually(within=5 * TIMEOUT + 5, survives="crash loss")
def completeness(cluster: Cluster) -> None:
    """A crashed server is eventually suspected."""
    if cluster["Server"].status == "down":
        suspects = getattr(cluster["Monitor"], "suspects", False)
        assert suspects, "Monitor does not suspect the crashed server."


@eventually(within=60, survives="crash pause partition latency loss duplicate")
def termination(cluster: Cluster) -> None:
    """P, Q or R eventually decides."""
    # FLP rules out even this weak form, in which one decision is enough.
    assert deciders(cluster), f"Undecided in ballot {ballots(cluster)}."


# List only the properties of the problem that is on the stage.
if not HAS_GENERALS:
    del attack_together, attack_happens
if PROBLEM != "detector":
    del accuracy, completeness
if PROBLEM != "consensus":
    del agreement, termination


@metric
def attackers(cluster: Cluster) -> int:
    """Generals who have attacked."""
    return sum(e.value == "attacks" for e in cluster.events("decide"))


@metric
def suspicions(cluster: Cluster) -> int:
    """How often Monitor has suspected the server."""
    return cluster.count("suspect")


@metric
@fold(int)
def ballots(highest: int, new: NewEvents) -> int:
    """The highest ballot that has begun."""
    return max([highest, *(e.ballot for e in new.events("enter"))])


@metric
def deciders(cluster: Cluster) -> int:
    """How many of P, Q and R have decided."""
    return cluster.count("decide", by=Member)


# Pictures and narration.

COLOURS = {
    "A": "blue",
    "B": "green",
    "Server": "blue",
    "P": "blue",
    "Q": "orange",
    "R": "purple",
}


def ballot_colour(ballot: int) -> str:
    return COLOURS[leader_of(ballot)]


def messenger_name(number: int) -> str:
    return "plan" if number == 1 or PROBLEM == "copies" else f"ack {number - 1}"


def general_look(general: General) -> Look:
    heard, decision = len(general.disk["heard"]), general.disk.get("decision")
    colour = COLOURS[general.peers[0]]
    if PROBLEM == "copies":
        inbox = [Chip("plan", colour, heard > 0)] if general.id == "B" else []
    else:
        inbox = [
            Chip(
                messenger_name(number), colour, number in general.disk["heard"]
            )
            for number in general.expected()
        ]
    needed = len(inbox)
    ready = "will attack" if heard >= needed else f"needs {needed - heard} more"
    return Look(
        decision or ready,
        colour=COLOURS[general.id],
        filled=heard >= needed,
        holds=Slots(inbox, size=len(inbox)) if inbox else None,
        timer=False,
    )


@message_style
def style(cluster: Cluster, msg: Event) -> Style:
    match msg.type:
        case "messenger":
            return Style(messenger_name(msg.number), COLOURS[msg.src])
        case "heartbeat":
            return Style(colour="blue")
        case "decided":
            return Style(colour="green")
    return Style(f"{msg.type} {msg.ballot}", ballot_colour(msg.ballot))


@fold(dict)
def arrival_times(times: dict[Event, float], new: NewEvents, kind: str) -> None:
    """When each message of a kind arrived, by its send."""
    for e in new.received(kind):
        times[e.cause] = e.time


def draw_messages(cluster: Cluster, lines: Timeline, kind: str) -> None:
    arrivals = arrival_times(cluster, kind)
    for e in cluster.sent(kind, last=30):
        text = messenger_name(e.number) if kind == "messenger" else ""
        end = arrivals.get(e)
        if end is None and cluster[e.dest].status == "paused":
            continue  # It is waiting at its receiver, and must not look lost.
        lines.arrow(e.src, e.time, e.dest, end, COLOURS[e.src], text=text)


def periods(changes: list[Event]) -> list[tuple[Event, float | None]]:
    """Each event with the time of the next."""
    ends = [e.time for e in changes[1:]]
    return list(zip(changes, [*ends, None], strict=False))


def valley_picture(cluster: Cluster) -> list[object]:
    title = f"Messengers until dawn, at {DAWN} s"
    lines = Timeline(General.names, DAWN * 1.2, start=0, title=title)
    draw_messages(cluster, lines, "messenger")
    for e in cluster.events("decide"):
        lines.mark(
            e.node, e.time, e.value, COLOURS[e.node], e.value == "attacks"
        )
    legend = Legend(
        {"from A": "blue", "from B": "green"}, note="Dashed: still awaited."
    )
    return [Link("A", "B", "enemy valley"), legend, lines]


def detector_picture(cluster: Cluster) -> list[object]:
    lines = Timeline(["Server", "Monitor"], 8, title="What Monitor hears")
    for e, end in periods(cluster.events("trust", "suspect", last=40)):
        colour = "green" if e.kind == "trust" else "orange"
        lines.span("Monitor", e.time, end, f"{e.kind}s", colour)
    draw_messages(cluster, lines, "heartbeat")
    return [lines]


def ballot_picture(cluster: Cluster) -> list[object]:
    lines = Timeline(
        Member.names, 12, title="Ballots and their accept messages"
    )
    for name in Member.names:
        changes = cluster.events("enter", "decide", "crash", by=name, last=25)
        for e, end in periods(changes):
            if e.kind == "decide":
                lines.span(name, e.time, end, e.value, "green")
            elif e.kind == "enter":
                colour = ballot_colour(e.ballot)
                leads = leader_of(e.ballot) == name
                lines.span(name, e.time, end, e.ballot, colour, solid=leads)
    draw_messages(cluster, lines, "accept")
    return [Legend({"decided": "green"}, note="Dashed: not the leader."), lines]


@stage
def picture(cluster: Cluster) -> list[object]:
    if HAS_GENERALS:
        return valley_picture(cluster)
    if PROBLEM == "detector":
        return detector_picture(cluster)
    return ballot_picture(cluster)


def knowledge_table(cluster: Cluster) -> Table:
    arrived = {e.number for e in cluster.received("messenger")}
    rows, knowers = [], []
    for number in range(1, MESSAGES + 1):
        knowers.insert(0, "B" if number % 2 else "A")
        chips = [
            Chip(name, COLOURS[name], number in arrived) for name in knowers
        ]
        rows.append([messenger_name(number), chips])
    caption = "Read A B as “A knows that B knows the plan”. Dashed: not known."
    return Table(["Message", "What is then known"], rows, caption=caption)


def risk_table() -> Table:
    rows = [
        [n, Bar(0.3**n, f"{100 * 0.3**n:.3g}%", "bad")]
        for n in range(1, MESSAGES + 1)
    ]
    caption = "In theory, if each copy is lost independently."
    return Table(["Copies", "A is alone, at 30% loss"], rows, caption=caption)


@results
def summary(cluster: Cluster) -> list[object]:
    if HAS_GENERALS:
        count = attackers(cluster)
        return [
            Figure(
                f"{count} of 2",
                "generals have attacked",
                "bad" if count == 1 else None,
            ),
            risk_table() if PROBLEM == "copies" else knowledge_table(cluster),
        ]
    chart = Chart("How long the nodes wait", unit="s", length=14)
    if PROBLEM == "detector":
        chart.line("Timeout", getattr(cluster["Monitor"], "timeout", None))
        chart.limit("Heartbeat interval", HEARTBEAT_INTERVAL)
        count = suspicions(cluster)
        return [Figure(count, "timeout" if count == 1 else "timeouts"), chart]
    ballot = max(1, ballots(cluster))
    chart.line("Timeout", time_allowed(ballot))
    prepares = cluster.received("prepare", last=2)
    if delays := [e.time - e.cause.time for e in prepares]:
        chart.limit("Time needed", round(3 * min(delays), 2))
    if decisions := cluster.events("decide"):
        return [Figure("Decided", f"in ballot {decisions[0].ballot}"), chart]
    return [Figure("Undecided", f"in ballot {ballot}"), chart]


@narration
def story(cluster: Cluster, e: Event) -> str | None:
    match e.kind, getattr(e, "type", None):
        case "receive", "messenger":
            return f"General {e.node} receives “{messenger_name(e.number)}”."
        case "decide", _ if HAS_GENERALS:
            return f"Dawn breaks, and general {e.node} {e.value}."
        case "decide", _:
            return f"Node {e.node} decides on {e.value}."
        case "suspect", _:
            return "Monitor's timeout expires, so it suspects the server."
        case "trust", _ if suspicions(cluster):
            return "Monitor trusts the server again."
        case "send", "prepare":
            allowed = time_allowed(e.ballot)
            return (
                f"Node {e.node} leads ballot {e.ballot}, and has {allowed:g} s."
            )
        case "receive", "accept" if e.ballot < cluster[e.node].disk["ballot"]:
            return (
                f"The accept for ballot {e.ballot} reaches {e.node} too late."
            )
    return None
