"""Single-decree Paxos: two proposers compete, but only one value is chosen."""

import random

from faultline import *

system("Paxos", duration=8, latency=0.4)

ADOPT = param("adopt", "Adopt values", True, help="Obey acceptors' reports.")
BACKOFF = param("backoff", "Backoff", True, help="Wait a random time to retry.")
DURABLE = param("durable", "Save promises", True, help="They survive a crash.")
AUTO = param("auto", "Keep proposing", True, help="Start ballots unprompted.")

scenario("Two proposers compete")
scenario("A proposer crashes", "0s pause Q", "2s crash P", "2s resume Q")
scenario(
    "A duel", "0s latency 50-50ms", "0s slow B 9", "0s slow C 9", backoff=False
)

WISHES = {"P": "tea", "Q": "coffee"}
COLOURS = {"tea": "blue", "coffee": "orange"}
MAJORITY = 2


@runs_on("A B C", at=[(1, 0), (1, 0.5), (1, 1)], fixed=True)
class Acceptor(Node):
    """Votes on proposals, and keeps its promise and its last vote on disk."""

    def on_start(self) -> None:
        self.disk.setdefault("promised", 0)
        self.disk.setdefault("accepted", (0, None))
        if not DURABLE:  # As if the promise had been kept only in memory.
            self.disk["promised"] = 0

    def on_prepare(self, msg: Message) -> None:
        """Phase 1b: promises, and reports the last proposal it accepted."""
        # Never go back to a lower ballot.
        if msg.ballot < self.disk["promised"]:
            self.reply(msg, "reject", promised=self.disk["promised"])
            return
        self.disk["promised"] = msg.ballot
        last, value = self.disk["accepted"]
        self.reply(msg, "promise", ballot=msg.ballot, last=last, value=value)

    def on_accept(self, msg: Message) -> None:
        """Phase 2b: accepts the proposal, unless it has promised not to."""
        # The promise check. Delete it, and two values can be chosen.
        if msg.ballot < self.disk["promised"]:
            self.reply(msg, "reject", promised=self.disk["promised"])
            return
        self.disk["promised"] = msg.ballot
        self.disk["accepted"] = (msg.ballot, msg.value)
        self.reply(msg, "accepted", ballot=msg.ballot, value=msg.value)

    def show(self) -> Look:
        _, value = self.disk["accepted"]
        return Look(colour=COLOURS.get(value), filled=value is not None)


@runs_on("P Q", at=[(0, 0.15), (0, 0.85)])
class Proposer(Node):
    """Runs ballots until a majority has accepted a value."""

    def on_start(self) -> None:
        self.ballot = self.disk.get("ballot", 0)
        self.highest = self.ballot  # The highest ballot that we know of.
        self.phase = "Idle"
        self.value = None
        self.wait = 1
        self.retry = self.after(0.1 if self.id == "P" else 0.55, self.propose)
        if not AUTO:
            self.retry.cancel()

    @command("Start a ballot", example="Q")
    def propose(self) -> None:
        """Phase 1a: asks the acceptors to promise a new, higher ballot."""
        # P's ballots are odd and Q's even; the disk prevents their reuse.
        self.ballot = max(self.ballot, self.highest) + 1
        if self.ballot % 2 == self.ids.index(self.id):
            self.ballot += 1
        self.disk["ballot"] = self.ballot
        self.phase = "Preparing"
        self.value = None
        self.replies = {}
        self.retry.restart(4)  # Messages may be lost, so start again in 4 s.
        for acceptor in Acceptor.names:
            self.send(acceptor, "prepare", ballot=self.ballot)

    def on_promise(self, msg: Message) -> None:
        """Phase 2a: once a majority has promised, proposes a value."""
        if self.phase != "Preparing" or msg.ballot != self.ballot:
            return
        self.replies[msg.src] = (msg.last, msg.value)
        if len(self.replies) == MAJORITY:
            # The value from the highest ballot may already have been chosen.
            last, value = max(self.replies.values())
            self.value = value if last > 0 and ADOPT else WISHES[self.id]
            self.phase = "Proposing"
            self.replies = {}
            for acceptor in Acceptor.names:
                self.send(
                    acceptor, "accept", ballot=self.ballot, value=self.value
                )

    def on_accepted(self, msg: Message) -> None:
        """Learns that the value is chosen once a majority has accepted it."""
        if self.phase != "Proposing" or msg.ballot != self.ballot:
            return
        self.replies[msg.src] = msg.value
        if len(self.replies) == MAJORITY:
            self.phase = "Decided"
            self.wait = 1
            if not AUTO:
                self.retry.cancel()

    def on_reject(self, msg: Message) -> None:
        """Gives the ballot up, and tries a higher one later."""
        self.highest = max(self.highest, msg.promised)
        is_active = self.phase in ("Preparing", "Proposing")
        if is_active and msg.promised > self.ballot:
            self.phase = "Backing off"
            self.wait = min(2 * self.wait, 8)
            self.retry.restart(random.uniform(0, self.wait) if BACKOFF else 0.1)

    def show(self) -> Look:
        wish = WISHES[self.id]
        colour = COLOURS.get(self.value or wish)
        is_decided = self.phase == "Decided"
        proposal = Chip(self.value, colour, solid=is_decided)
        return Look(
            self.phase,
            colour=colour,
            filled=is_decided,
            holds=proposal if self.value else None,
            wants=Text(wish, COLOURS[wish]),
        )


class Tally:
    """The acceptors' votes so far."""

    def __init__(self) -> None:
        self.voters: dict[tuple[int, str], set[str]] = {}  # By ballot, value.
        self.most: dict[str, int] = {}  # A value's most votes in one ballot.
        self.chosen: dict[str, int] = {}


@fold(Tally)
def count_votes(tally: Tally, new: NewEvents) -> None:
    for vote in new.sent("accepted", by=Acceptor):
        value = str(vote.value)
        voters = tally.voters.setdefault((vote.ballot, value), set())
        voters.add(vote.src)
        tally.most[value] = max(tally.most.get(value, 0), len(voters))
        if len(voters) == 2:  # Two of the three.
            tally.chosen.setdefault(value, vote.ballot)


def chosen(cluster: Cluster) -> dict[str, int]:
    """Each value that a majority accepted in one ballot, with that ballot."""
    return count_votes(cluster).chosen


@fold(dict)
def ballot_starts(first: dict[str, Event], new: NewEvents, who: str) -> None:
    """The first prepare message of each of a proposer's ballots."""
    for msg in new.sent("prepare", by=who):
        if msg.dest in Acceptor.names and hasattr(msg, "ballot"):
            first.setdefault(str(msg.ballot), msg)


@fold(set)
def proposed(values: set[str], new: NewEvents) -> None:
    """The wishes of the proposers that have started a ballot."""
    values.update(WISHES[msg.src] for msg in new.sent("prepare"))


def describe_choice(cluster: Cluster, value: str) -> str:
    ballot = chosen(cluster)[value]
    votes = {}
    for vote in cluster.sent("accepted", by=Acceptor):
        if (vote.ballot, str(vote.value)) == (ballot, value):
            votes.setdefault(vote.src, vote)
    vote = list(votes.values())[1]  # The one that made a majority.
    return f"{value} ({vote.dest}'s ballot {ballot}, at {vote.time:.1f} s)"


def describe_progress(cluster: Cluster, proposer: str) -> str:
    starts = ballot_starts(cluster, proposer)
    if not starts:
        return f"{proposer} has started no ballot"
    last = next(reversed(starts.values()))
    return f"{proposer} last started a ballot at {last.time:.1f} s"


@invariant(survives="crash pause partition latency loss duplicate")
def one_value(cluster: Cluster) -> None:
    """Only one value is chosen."""
    values = list(chosen(cluster))
    assert len(values) <= 1, (
        f"Both {describe_choice(cluster, values[0])} and "
        f"{describe_choice(cluster, values[1])} were chosen."
    )


@invariant(survives="crash pause partition latency loss duplicate")
def proposed_value(cluster: Cluster) -> None:
    """Only a value that was proposed is chosen."""
    wishes = proposed(cluster)
    for value in chosen(cluster):
        assert value in wishes, (
            f"The acceptors chose {describe_choice(cluster, value)}, "
            "but no proposer that wants it has started a ballot."
        )


@invariant(survives="crash pause partition latency loss duplicate")
def decided_value(cluster: Cluster) -> None:
    """A proposer decides only the chosen value."""
    for node in cluster.running(Proposer):
        value = getattr(node, "value", None)
        if value is not None and getattr(node, "phase", None) == "Decided":
            values = list(chosen(cluster))
            assert str(value) in values, (
                f"{node.id} decided on {value} at {cluster.now:.1f} s, but "
                f"{' and '.join(values) or 'no value'} had been chosen."
            )


@eventually(within=30, survives="crash pause partition latency loss duplicate")
def value_chosen(cluster: Cluster) -> None:
    """Once the proposers have started, a value is chosen."""
    if (AUTO or cluster.sent("prepare", last=1)) and not chosen(cluster):
        raise Violation(
            f"No value has been chosen: {describe_progress(cluster, 'P')}, "
            f"and {describe_progress(cluster, 'Q')}.",
            node=next((node.id for node in cluster.running(Proposer)), None),
        )


@metric
def values_chosen(cluster: Cluster) -> int:
    """How many different values have been chosen."""
    return len(chosen(cluster))


@metric
def ballots_by_q(cluster: Cluster) -> int:
    """How many ballots Q has started."""
    return len(ballot_starts(cluster, "Q"))


def vote_chart(cluster: Cluster) -> Chart:
    chart = Chart("Most votes in any one ballot")
    for value, colour in COLOURS.items():
        chart.line(value, count_votes(cluster).most.get(value, 0), colour)
    chart.limit("Majority", MAJORITY)
    return chart


@results
def ballots(cluster: Cluster) -> list[object]:
    def count(reply: str, n: int) -> int:
        replies = cluster.sent(reply, by=Acceptor, last=40)
        return len({m.src for m in replies if m.ballot == n})

    values = chosen(cluster)
    rows = []
    note = ""
    owners = {m.ballot: m.src for m in cluster.sent("prepare", last=18)}
    proposals = {m.ballot: m.value for m in cluster.sent("accept", last=40)}
    for n, owner in sorted(owners.items()):
        value = proposals.get(n)
        votes = count("accepted", n)
        proposal = Text(value, COLOURS.get(value))
        tally = f"{votes} of 3: {'chosen' if votes >= 2 else 'too few'}"
        tally = tally.replace(" ", "\u00a0")  # Keep it on one line.
        if value and value != WISHES[owner]:
            note = f"{owner} wanted {WISHES[owner]}, but adopted {value}"
        promises = f"{count('promise', n)} of 3"
        rows.append([f"{n}, by {owner}", promises, proposal, value and tally])
    headings = ["Ballot", "Promises", "Proposal", "Votes"]
    caption = "A ballot is one attempt. It needs 2 promises, then 2 votes."
    if note:
        caption += " Promises reveal earlier votes, and it adopts the latest."
    figure = Figure("No value", "chosen yet")
    if len(values) == 1:
        figure = Figure(*values, "is the only value chosen", note=note)
    elif values:
        figure = Figure(" and ".join(values), "both chosen", "bad")
    table = Table(headings, rows, scrolls=True, caption=caption)
    return [figure, table, vote_chart(cluster)]


def answers(cluster: Cluster) -> dict[tuple[int, str], Event]:
    """What each acceptor has said in each recent ballot. A vote stands."""
    found = {}
    for reply in cluster.sent(by=Acceptor, last=24):
        request = cluster.history[reply.index - 1]
        key = (getattr(request, "ballot", None), reply.src)
        if key not in found or found[key].type != "accepted":
            found[key] = reply
    return found


def ballot_row(replies: list[Event | None]) -> list[Tile]:
    votes = sum(1 for reply in replies if reply and reply.type == "accepted")
    tiles = []
    for reply in replies:
        if reply is None:
            tiles.append(Tile(solid=False))
        elif reply.type == "promise":
            tiles.append(Tile("promise", "grey"))
        elif reply.type == "reject":
            tiles.append(Tile("reject", "bad", sign="cross"))
        elif reply.type == "accepted":
            sign = "check" if votes >= MAJORITY else None
            tiles.append(Tile(reply.value, COLOURS.get(reply.value), sign=sign))
    return tiles


@stage
def votes(cluster: Cluster) -> list[object]:
    """The answers in the latest ballots, above what each disk holds now."""
    said = answers(cluster)
    started = {msg.ballot for msg in cluster.sent("prepare", last=12)}
    rows = []
    for ballot in sorted(started)[-3:]:
        replies = [said.get((ballot, name)) for name in Acceptor.names]
        rows.append([f"Ballot {ballot}", *ballot_row(replies)])
    while len(rows) < 2:
        rows.append(["", *ballot_row([None, None, None])])
    promised = [Text("promised", "grey")]
    accepted = [Text("accepted", "grey")]
    for node in cluster.all(Acceptor):
        last, value = node.disk.get("accepted", (0, None))
        promised.append(node.disk.get("promised") or None)
        vote = Chip(f"{last}: {value}", COLOURS.get(value))
        accepted.append(vote if last else None)
    values = " and ".join(chosen(cluster)).capitalize()
    verb = "have" if len(chosen(cluster)) > 1 else "has"
    return [
        f"{values or 'No value'} {verb} been chosen.",
        Region("Proposers", Proposer.names),
        Region("Acceptors", Acceptor.names),
        Table(
            ["", *Acceptor.names], [*rows, promised, accepted], title="Votes"
        ),
    ]


@message_style
def style(cluster: Cluster, msg: Event) -> Style:
    match msg.type:
        case "prepare":
            return Style(f"prepare {msg.ballot}", "grey")
        case "promise":
            vote = f"voted {msg.last}: {msg.value}" if msg.last else "no vote"
            colour = COLOURS.get(msg.value, "grey")
            return Style(f"promise {msg.ballot}", colour, vote)
        case "accept" | "accepted":
            label = f"{msg.type} {msg.ballot}: {msg.value}"
            return Style(label, COLOURS.get(msg.value))
        case "reject":
            return Style(colour="bad", detail=f"promised {msg.promised}")
    return Style(colour="grey")


@narration
def story(cluster: Cluster, e: Event) -> str | None:
    match e.type if e.kind == "send" else e.kind:
        case "prepare":
            return f"{e.node} starts ballot {e.ballot}."
        case "accept":
            verb = "proposes" if e.value == WISHES[e.node] else "adopts"
            return f"{e.node} {verb} {e.value} in ballot {e.ballot}."
        case "reject":
            why = f"it has promised ballot {e.promised}"
            return f"Acceptor {e.node} rejects {e.dest}: {why}."
        case "accepted":
            votes = cluster.sent("accepted", last=40)[:-1]
            others = {vote.src for vote in votes if vote.ballot == e.ballot}
            if len(others) == MAJORITY - 1 and e.node not in others:
                return f"A majority accepts {e.value} in ballot {e.ballot}."
    return None


# The exercise's checkers.


def objection(promises: list[Event], value: object) -> str | None:
    """Why no majority of these promises lets a proposer propose the value."""
    # Any two acceptors are a majority, and their later vote counts.
    reports = [
        one if one.last >= other.last else other
        for one in promises
        for other in promises
        if one.src < other.src
    ]
    if not reports:
        who = f"only {promises[0].src}'s" if promises else "no"
        return f"it had received {who} promise for that ballot"
    if any(report.last == 0 or report.value == value for report in reports):
        return None
    report = reports[0]
    return f"{report.src} had reported {report.value} from ballot {report.last}"


@checker
def obeys_promises(cluster: Cluster) -> None:
    """Each proposal follows from a majority's promises for its ballot."""
    promises = {}
    for msg in cluster.received("promise"):
        if msg.src in Acceptor.names:
            promises.setdefault((msg.dest, str(msg.ballot)), []).append(msg)
    for msg in cluster.sent("accept"):
        if msg.dest not in Acceptor.names:
            continue
        ballot = vars(msg).get("ballot")
        value = vars(msg).get("value")
        received = promises.get((msg.src, str(ballot)), [])
        in_time = [one for one in received if one.index < msg.index]
        if why := objection(in_time, value):
            raise Violation(
                f"{msg.src} proposed {value} in ballot {ballot} "
                f"at {msg.time:.1f} s, but {why}.",
                at=msg.time,
                node=msg.src,
            )


@checker
def q_stays_quiet(cluster: Cluster) -> None:
    """Q starts no ballot."""
    for msg in ballot_starts(cluster, "Q").values():
        raise Violation(
            f"Q started ballot {msg.ballot} at {msg.time:.1f} s, "
            "although P was alive.",
            at=msg.time,
            node="Q",
        )


def require_quiet(cluster: Cluster, since: float, within: float) -> None:
    for msg in ballot_starts(cluster, "Q").values():
        if msg.time > since + within:
            raise Violation(
                f"Q started ballot {msg.ballot} at {msg.time:.1f} s, although "
                f"P had been reachable since {since:.1f} s.",
                at=msg.time,
                node="Q",
            )


@checker
def q_stands_down(cluster: Cluster, within: float = 4) -> None:
    """Q stops starting ballots soon after the last repair."""
    require_quiet(cluster, cluster.last_fault, within)


@checker
def q_stays_down(cluster: Cluster, within: float = 4) -> None:
    """Q stops starting ballots soon after P's restart, even if Q restarts."""
    times = [e.time for e in cluster.faults() if e.node == "P"]
    require_quiet(cluster, max(times, default=0), within)


@checker
def q_takes_over(cluster: Cluster, within: float = 6) -> None:
    """Q turns to the acceptors soon after every lasting crash of P."""
    faults = [e for e in cluster.faults() if e.node == "P"]
    ends = [e.time for e in faults[1:]] + [cluster.now]
    tries = [m.time for m in cluster.sent(by="Q") if m.dest in Acceptor.names]
    for fault, end in zip(faults, ends, strict=False):
        deadline = fault.time + within
        if fault.kind != "crash" or end < deadline:
            continue
        if not any(fault.time <= time <= deadline for time in tries):
            raise Violation(
                f"P crashed at {fault.time:.1f} s, but Q sent the acceptors "
                f"nothing between then and {deadline:.1f} s.",
                at=deadline,
                node="Q",
            )
