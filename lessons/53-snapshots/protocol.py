"""An auditor counts 300 coins while three banks keep paying each other.

The marker rules are those of Chandy and Lamport (1985, section 3.2). They
record a channel's sequence of messages, of which we keep only the sum. The
auditor and the audit numbers are ours: the paper takes a single snapshot, and
leaves open how its pieces are collected.
"""

import random
from bisect import bisect

from faultline import *

system(
    "Snapshots",
    duration=16,
    latency=0.8,
    links="A-B B-C A-C Auditor-A Auditor-B Auditor-C",
)
MARKERS = param(
    "markers",
    "Markers",
    True,
    help="Without them, the auditor just asks each bank for its balance.",
)
FIFO = param(
    "fifo",
    "FIFO channels",
    True,
    help="No message overtakes another on the same channel.",
)
AUTO = param(
    "auto",
    "Trade and audit",
    True,
    help="For 12 s, the banks pay each other at random and are audited.",
)
OVERLAP = param(
    "overlap",
    "Overlapping audits",
    False,
    help="An audit may start before the last one has finished.",
)
network(fifo=FIFO)
scenario("A snapshot while the banks trade")
scenario(
    "Asking misses coins in flight",
    "0s pay A B 10",
    "0s audit Auditor",
    "100ms delay A.1 2s",
    markers=False,
    auto=False,
)
scenario(
    "Every bank starts the snapshot",
    "0s audit Auditor all",
    "300ms pay A B 10",
    "300ms pay C A 20",
    auto=False,
)
scenario(
    "A marker overtakes a payment",
    "0s pay A B 10",
    "0s audit Auditor",
    "100ms delay A.1 3s",
    fifo=False,
    auto=False,
)
scenario("A bank crashes during the audit", "1s crash C")

OPENING_BALANCE = 100
TOTAL = 300


@runs_on("A B C", at=[(0.42, 0), (1, 0.5), (0.42, 1)])
class Bank(Node):
    """Takes part in one snapshot at a time: a newer audit replaces an older."""

    def on_start(self) -> None:
        self.disk.setdefault("balance", OPENING_BALANCE)
        self.audit = 0  # The newest audit that this bank has heard of.
        self.recorded = 0  # Its balance when it heard.
        self.channels: dict[str, int] = {}  # Coins recorded, by sender.
        self.recording: set[str] = set()  # Whose markers are still to come.
        if AUTO:
            for turn in range(4):
                self.after(3 * (turn + random.random()), self.trade)

    # The Chandy–Lamport algorithm.

    def on_audit(self, msg: Message) -> None:
        if msg.audit > self.audit:
            self.begin(msg.audit)

    def begin(self, audit: int) -> None:
        self.audit = audit
        self.recorded = self.record_balance(audit)
        self.channels = dict.fromkeys(self.peers, 0)
        self.recording = set(self.peers)
        # No payment can come between recording and sending the markers.
        self.broadcast("marker", audit=audit)

    def on_marker(self, msg: Message) -> None:
        if msg.audit > self.audit:
            self.begin(msg.audit)
        if msg.audit == self.audit and msg.src in self.recording:
            self.recording.remove(msg.src)
            if not self.recording:
                self.report(self.audit, self.recorded, self.channels)

    def note_coins(self, sender: str, amount: int) -> None:
        if sender in self.recording:
            self.channels[sender] += amount

    # The naive audit.

    def on_ask(self, msg: Message) -> None:
        self.report(msg.audit, self.record_balance(msg.audit), {})

    # What both kinds of audit use.

    def record_balance(self, audit: int) -> int:
        """Returns the balance, and marks this moment on the timeline."""
        balance = self.disk["balance"]
        # A subclass may well have a method of its own called `record`.
        super().record("recorded", audit=audit, balance=balance)
        return balance

    def report(self, audit: int, balance: int, channels: dict) -> None:
        self.send(
            "Auditor", "report", audit=audit, balance=balance, channels=channels
        )

    # Banking, which never waits for an audit.

    @command("A pays B", example="A B 10")
    def pay(self, to: str, amount: int = 10) -> None:
        """Sends coins to another bank, if this one has enough."""
        if to not in self.peers or not 0 < amount <= self.disk["balance"]:
            self.log(f"{self.id} cannot pay {amount} coins to {to}.")
            return
        self.disk["balance"] -= amount
        self.send(to, "coins", amount=amount)

    def on_coins(self, msg: Message) -> None:
        self.disk["balance"] += msg.amount
        self.note_coins(msg.src, msg.amount)

    def trade(self) -> None:
        self.pay(random.choice(self.peers), random.choice([10, 20]))

    def show(self) -> Look:
        rows = {}
        if MARKERS and not OVERLAP:
            rows["recording"] = [
                Chip(f"{peer}: {self.channels[peer]}", "purple")
                for peer in sorted(self.recording)
            ] or Text("nothing", "grey")
        balance = self.disk.get("balance")
        return Look(value=balance, colour="orange", timer=False, **rows)


@runs_on("Auditor", shape="client", at=[(0, 0.5)], reliable=True, fixed=True)
class Auditor(Node):
    def on_start(self) -> None:
        self.disk.setdefault("audits", 0)
        # The coins that each bank has reported, for each unfinished audit.
        self.counts: dict[int, dict[str, int]] = {}
        if AUTO:
            self.after(0.2, self.audit)
            self.after(9, self.audit, "B")

    @command("Start an audit", example="Auditor")
    def audit(self, start: str = "A") -> None:
        """Counts the coins. Markers start at this bank, or at "all"."""
        if start not in ("all", *Bank.names):
            self.log(f"There is no bank {start}: use A, B, C or all.")
            return
        if self.counts and not OVERLAP:
            self.log("The last audit has not finished yet.")
            return
        number = self.disk["audits"] = self.disk["audits"] + 1
        self.counts[number] = {}
        self.record("started", audit=number)
        for bank in Bank.names:
            if not MARKERS:
                self.send(bank, "ask", audit=number)
            elif start in (bank, "all"):
                self.send(bank, "audit", audit=number)

    def on_report(self, msg: Message) -> None:
        if not is_report(msg) or msg.audit not in self.counts:
            return
        counts = self.counts[msg.audit]
        counts[msg.src] = msg.balance + sum(msg.channels.values())
        if len(counts) == len(Bank.names):
            del self.counts[msg.audit]
            self.record("finished", audit=msg.audit, total=sum(counts.values()))

    def show(self) -> Look:
        return Look(timer=False)


def is_report(msg: Message | Event) -> bool:
    channels = getattr(msg, "channels", None)
    if not isinstance(channels, dict) or not set(channels) <= set(Bank.names):
        return False
    numbers = [getattr(msg, "audit", None), getattr(msg, "balance", None)]
    return all(isinstance(n, int) for n in [*numbers, *channels.values()])


def reports(new: NewEvents) -> list[Event]:
    sent = new.sent("report", by=Bank)
    return [e for e in sent if e.dest == "Auditor" and is_report(e)]


@fold(dict)
def by_audit(groups: dict[int, list], new: NewEvents, kind: str) -> None:
    """The events of one kind, by the number of their audit."""
    match kind:
        case "marker":
            events = new.received("marker")
        case "recorded":
            events = new.events("recorded")
        case "report":
            events = reports(new)
        case "finished":
            events = new.events("finished", by=Auditor)
    for e in events:
        if isinstance(getattr(e, "audit", None), (int, float)):
            groups.setdefault(e.audit, []).append(e)


def in_audit(cluster: Cluster, audit: int, kind: str) -> list[Event]:
    return by_audit(cluster, kind).get(audit, [])


def cut_of(cluster: Cluster, audit: int) -> dict[str, Event]:
    """The event at which each bank recorded its balance, if it has."""
    return {e.node: e for e in in_audit(cluster, audit, "recorded")}


def is_before(cut: dict[str, Event], e: Event) -> bool:
    return e.node not in cut or e.index < cut[e.node].index


@fold(list)
def receipts(received: list[Event], new: NewEvents) -> None:
    received.extend(new.received("coins"))


def received_during(cluster: Cluster, cut: dict[str, Event]) -> list[Event]:
    """The payments that arrived once some banks had recorded, but not all."""
    received = receipts(cluster)
    places = [
        bisect(received, at.index, key=lambda e: e.index) for at in cut.values()
    ]
    if len(cut) < len(Bank.names):
        places.append(len(received))
    return received[min(places) : max(places)]


@invariant(survives="latency pause")
def coins_conserved(cluster: Cluster) -> None:
    """The recorded balances and channels of an audit total 300 coins."""
    for e in cluster.events("finished", by=Auditor, recent=0):
        assert e.total == TOTAL, f"The audit found {e.total} coins, not 300."


@invariant(survives="latency pause")
def consistent_cut(cluster: Cluster) -> None:
    """A payment received before an audit's cut was also sent before it."""
    for end in cluster.events("finished", by=Auditor, last=1):
        cut = cut_of(cluster, end.audit)
        for e in received_during(cluster, cut):
            assert is_before(cut, e.cause) or not is_before(cut, e), (
                f"Both {e.src} and {e.dest} counted the same {e.amount} coins."
            )


@fold(dict)
def unfinished(starts: dict[int, Event], new: NewEvents) -> None:
    for e in new.events("started", "finished", by=Auditor):
        if in_audit(new.cluster, e.audit, "finished"):
            starts.pop(e.audit, None)
        else:
            starts[e.audit] = e


@eventually(within=10, survives="latency pause")
def audits_finish(cluster: Cluster) -> None:
    """Every audit gets a report from every bank."""
    for audit in unfinished(cluster):
        sent = {e.src for e in in_audit(cluster, audit, "report")}
        bank = min(set(Bank.names) - sent, default=None)
        whose = f"{bank}'s" if bank else "a"
        raise Violation(f"Audit {audit} still lacks {whose} report.", node=bank)


@metric
def audits(cluster: Cluster) -> int:
    """Audits that have finished."""
    return cluster.count("finished", by=Auditor)


@metric
def coins_found(cluster: Cluster) -> int:
    """The total of the last audit to finish, or 0."""
    finished = cluster.events("finished", by=Auditor, last=1)
    return finished[-1].total if finished else 0


@metric
@fold(int)
def coins_in_channels(count: int, new: NewEvents) -> int:
    """Coins that the banks have reported as in flight, over all audits."""
    return count + sum(sum(e.channels.values()) for e in reports(new))


@metric
@fold(int)
def markers_sent(count: int, new: NewEvents) -> int:
    """Markers sent, over all audits."""
    return count + len(new.sent("marker"))


# The pictures.


def headline(cluster: Cluster, audit: int) -> str:
    cut = cut_of(cluster, audit)
    if not audit:
        return "No audit has begun."
    terms = [str(cut[b].balance) if b in cut else "?" for b in Bank.names]
    own = in_audit(cluster, audit, "report")
    if in_flight := sum(sum(e.channels.values()) for e in own):
        terms.append(f"{in_flight} in flight")
    for e in in_audit(cluster, audit, "finished"):
        return f"{' + '.join(terms)} = {e.total}"
    return f"Audit {audit}: {' + '.join(terms)}"


def draw_cut(
    lines: Timeline, cut: dict[str, Event], name: str, colour: str
) -> None:
    if cut:
        lines.cut({bank: e.time for bank, e in cut.items()}, name, colour)
    for bank, e in cut.items():
        lines.mark(bank, e.time, e.balance, colour)


@fold(dict)
def on_their_way(payments: dict[int, Event], new: NewEvents) -> None:
    payments.update({e.index: e for e in new.sent("coins")})
    for e in new.received("coins"):
        payments.pop(e.cause.index, None)


def timeline(cluster: Cluster, audit: int) -> Timeline:
    # A short story gets the whole width, and a long one scrolls.
    times = [e.time for e in cluster.received(by=Bank, last=1)]
    lines = Timeline(Bank.names, 8 if AUTO else min(8, max([3, *times]) + 0.5))
    cut = cut_of(cluster, audit)
    for e in in_audit(cluster, audit, "marker"):
        lines.arrow(e.src, e.cause.time, e.dest, e.time, "grey", False)
    arrivals = {e.cause.index: e for e in cluster.received("coins", recent=8)}
    sent = [e.cause for e in arrivals.values()]
    sent += on_their_way(cluster).values()
    for e in sorted(sent, key=lambda event: event.index):
        if end := arrivals.get(e.index):
            is_backwards = is_before(cut, end) and not is_before(cut, e)
            colour = "bad" if is_backwards else "orange"
            lines.arrow(e.src, e.time, e.dest, end.time, colour, text=e.amount)
        else:
            lines.arrow(e.src, e.time, e.dest, None, "orange", text=e.amount)
    draw_cut(lines, cut, "cut", "purple")
    return lines


@fold(int)
def current_audit(audit: int, new: NewEvents) -> int:
    """The audit that was last started or reported on."""
    news = new.events("started", by=Auditor) + reports(new)
    return max(news, key=lambda e: e.index).audit if news else audit


@stage
def picture(cluster: Cluster) -> list[object]:
    audit = current_audit(cluster)
    return [headline(cluster, audit), timeline(cluster, audit)]


@message_style
def style(cluster: Cluster, msg: Event) -> Style:
    match msg.type:
        case "coins":
            return Style(f"{msg.amount} coins", "orange")
        case "marker":
            return Style(f"marker {msg.audit}" if OVERLAP else None, "purple")
    return Style(colour="grey", hollow=msg.type == "report")


def recent_cuts(cluster: Cluster) -> Timeline:
    lines = Timeline(Bank.names, 12 if AUTO else 6, title="Recorded balances")
    for e in cluster.received("coins", recent=12):
        lines.arrow(e.src, e.cause.time, e.dest, e.time, "orange")
    for start in cluster.events("started", by=Auditor, last=2):
        colour = "purple" if start.audit % 2 else "blue"
        cut = cut_of(cluster, start.audit)
        draw_cut(lines, cut, f"audit {start.audit}", colour)
    return lines


@results
def summary(cluster: Cluster) -> list[object]:
    ends = by_audit(cluster, "finished")
    rows = []
    for start in cluster.events("started", by=Auditor, last=10):
        own = {e.src: e for e in in_audit(cluster, start.audit, "report")}
        balances = [own[b].balance if b in own else None for b in Bank.names]
        in_flight = sum(sum(e.channels.values()) for e in own.values())
        total = ends[start.audit][-1].total if start.audit in ends else None
        is_wrong = total not in (None, TOTAL)
        text = "unfinished" if total is None else total
        verdict = Text(text, "bad" if is_wrong else None)
        rows.append([start.audit, *balances, in_flight, verdict])
    headings = ["Audit", *Bank.names, "In flight", "Total"]
    table = Table(headings, rows, scrolls=True)
    if OVERLAP:
        started = cluster.count("started", by=Auditor)
        figure = Figure(f"{len(ends)} of {started}", "audits finished")
        return [figure, table, recent_cuts(cluster)]

    chart = Chart("Coins that are in no bank", length=12)
    held = sum(bank.disk.get("balance", 0) for bank in cluster.all(Bank))
    chart.line("Coins", TOTAL - held, "orange", filled=True)
    found = coins_found(cluster)
    colour = "bad" if ends and found != TOTAL else None
    return [
        Figure(found if ends else None, "coins found, of 300", colour),
        table,
        chart,
    ]


@narration
def story(cluster: Cluster, e: Event) -> str | None:
    match e.kind:
        case "started":
            return f"The auditor starts audit {e.audit}."
        case "recorded":
            return f"{e.node} records a balance of {e.balance}."
        case "finished":
            return f"Audit {e.audit} finds {e.total} coins."
        case "send" if e.type == "coins":
            return f"{e.src} pays {e.dest} {e.amount} coins."
        case "send" if e.type == "report" and MARKERS:
            coins = sum(e.channels.values())
            return f"{e.src} reports {e.balance} coins, and {coins} in flight."
        case "receive" if e.type == "marker":
            return f"{e.src}'s marker reaches {e.dest}."
        case "receive" if e.type == "coins":
            if e.src in cluster[e.node].recording:
                return f"{e.dest} records {e.src}'s {e.amount} as in flight."
    return None


# The exercise's checkers. They rest on the commands and on the messages that
# were really sent, and do not care how a bank chooses its moment.


class Ledger:
    """What a bank had truly paid and received before an event."""

    def __init__(self, cluster: Cluster, bank: str, index: int) -> None:
        self.paid = dict.fromkeys(Bank.names, 0)
        self.received = dict.fromkeys(Bank.names, 0)
        for e in cluster.sent("coins", by=bank):
            if e.index < index:
                self.paid[e.dest] += e.amount
        for e in cluster.received("coins", by=bank):
            if e.index < index:
                self.received[e.src] += e.amount
        gain = sum(self.received.values()) - sum(self.paid.values())
        self.balance = OPENING_BALANCE + gain


def moments(cluster: Cluster, start: Event, report: Event) -> list[Ledger]:
    """The states during an audit in which a bank had its reported balance."""
    bank = report.src
    events = cluster.sent("coins", by=bank) + cluster.received("coins", by=bank)
    ends = [e.index for e in events if start.index < e.index < report.index]
    states = [Ledger(cluster, bank, end) for end in [*ends, report.index]]
    if found := [one for one in states if one.balance == report.balance]:
        return found
    had = ", ".join(map(str, dict.fromkeys(state.balance for state in states)))
    raise Violation(
        f"{bank} reported a balance of {report.balance} for audit "
        f"{start.audit}, but during the audit it only ever had {had}.",
        at=report.time,
        node=bank,
    )


def mismatches(
    cut: dict[str, Ledger], own: dict[str, Event]
) -> list[tuple[Event, str]]:
    found = []
    for src in Bank.names:
        for dest in Bank.names:
            true = cut[src].paid[dest] - cut[dest].received[src]
            said = own[dest].channels.get(src, 0)
            if true < 0:
                why = (
                    f"{dest}'s balance of {own[dest].balance} includes "
                    f"{-true} coins that {src} paid after recording its own"
                )
                found.append((own[dest], why))
            elif said != true:
                why = (
                    f"{dest} reported {said} in flight from {src}, but the "
                    f"recorded balances leave {true} on that channel"
                )
                found.append((own[dest], why))
    return found


@checker
def true_snapshots(cluster: Cluster) -> None:
    """An audit's reports describe a consistent cut of what really happened."""
    for start in cluster.events("started", by=Auditor):
        own = {e.src: e for e in in_audit(cluster, start.audit, "report")}
        if len(own) < len(Bank.names):
            continue
        cuts: list[dict[str, Ledger]] = [{}]
        for bank, report in own.items():
            states = moments(cluster, start, report)
            cuts = [{**cut, bank: state} for cut in cuts for state in states]
        if faults := min((mismatches(cut, own) for cut in cuts), key=len):
            report, why = faults[0]
            raise Violation(
                f"In audit {start.audit}, {why}.",
                at=report.time,
                node=report.src,
            )


@checker
def one_report_each(cluster: Cluster) -> None:
    """A bank sends one well-formed report for an audit, once it has begun."""
    starts = {e.audit: e.index for e in cluster.events("started", by=Auditor)}
    seen = set()
    for e in cluster.sent("report", by=Bank):
        if not is_report(e):
            why = (
                "needs whole numbers for its audit and balance, and channels "
                "such as {'B': 10, 'C': 0}, but has "
            )
            why += ", ".join(
                f"{name}={getattr(e, name, None)!r}"
                for name in ("audit", "balance", "channels")
            )
        elif e.audit not in starts or e.index < starts[e.audit]:
            why = f"is for audit {e.audit}, which had not begun"
        elif (e.src, e.audit) in seen:
            why = f"is its second for audit {e.audit}"
        else:
            seen.add((e.src, e.audit))
            continue
        raise Violation(
            f"{e.src}'s report at {e.time:.1f} s {why}.", at=e.time, node=e.src
        )


@checker
def prompt_reports(cluster: Cluster, within: float) -> None:
    """Every bank reports soon after an audit has begun."""
    for start in cluster.events("started", by=Auditor):
        due = start.time + within
        own = in_audit(cluster, start.audit, "report")
        late = set(Bank.names) - {e.src for e in own if e.time <= due}
        if late and due <= cluster.now:
            raise Violation(
                f"Audit {start.audit} began at {start.time:.1f} s, but "
                f"{min(late)} had not reported on it by {due:.1f} s.",
                at=due,
                node=min(late),
            )


@checker
def business_as_usual(cluster: Cluster) -> None:
    """A bank makes the payments that it is told to, at once, and no others."""
    made = [(e.time, e.src, e.dest, e.amount) for e in cluster.sent("coins")]
    for e in cluster.commands("pay"):
        payment = e.time, e.node, e.to, e.amount
        if payment in made:
            made.remove(payment)
        elif e.amount <= Ledger(cluster, e.node, e.index).balance:
            text = f"{e.node} did not pay {e.to} {e.amount} coins when told to"
            raise Violation(
                f"{text}, at {e.time:.1f} s.", at=e.time, node=e.node
            )
    for time, src, dest, amount in made:
        text = f"Nobody told {src} to pay {dest} {amount} coins."
        raise Violation(text, at=time, node=src)


@checker
def few_messages(cluster: Cluster, limit: float) -> None:
    """Apart from payments and reports, an audit takes only a few messages."""
    sent = cluster.sent(by=Bank)
    sent = [e for e in sent if e.type not in ("coins", "report")]
    allowed = limit * cluster.count("started", by=Auditor)
    if len(sent) > allowed:
        e = sent[int(allowed)]
        raise Violation(
            f"The banks sent {len(sent)} such messages, and may send "
            f"{allowed:g}. {e.src} went over the limit at {e.time:.1f} s.",
            at=e.time,
            node=e.src,
        )
