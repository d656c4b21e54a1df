"""A commander gives an order, and lieutenants compare notes, but some lie.

This is the oral-messages algorithm OM(1) of Lamport, Shostak and Pease.
Without relaying, it is their OM(0).
"""

import random

from faultline import *

system("Byzantine generals", duration=7, latency=1.0)
GENERALS = param("generals", "Generals", 4, (3, 4), help="C is one of them.")
TRAITORS = param(
    "traitors",
    "Traitors",
    "lieutenant",
    choices={
        "none": "None",
        "commander": "C",
        "lieutenant": "L2",
        "both": "C and L2",
    },
    help="The loyal generals do not know who they are.",
)
LIES = param(
    "lies",
    "Lies",
    "random",
    choices={
        "random": "At random",
        "retreat": "Always retreat",
        "split": "Retreat, to L1 only",
        "manual": "Only on command",
    },
    help="What a traitor says, unless the command tell overrides it.",
)
RELAY = param("relay", "Relay orders", True, help="Adds the second round.")
ORDER = param(
    "order",
    "Order",
    "attack",
    choices={"attack": "Attack", "retreat": "Retreat"},
    help="What a loyal commander says.",
)
TRUSTING = param("trusting", "Obey C in a tie", False, help="Or else retreat.")

scenario("Four generals outvote a liar", lies="retreat")
scenario("Three generals cannot", generals=3, lies="retreat")
scenario("A two-faced commander fails", traitors="commander", lies="split")
scenario(
    "Without relaying, it succeeds",
    traitors="commander",
    lies="split",
    relay=False,
)
scenario("Two traitors beat four generals", traitors="both", lies="split")
scenario("A slow node helps the traitor", "2800ms slow L3 5", lies="retreat")

COMMANDER = "C"
DISLOYAL = {
    "none": [],
    "commander": ["C"],
    "lieutenant": ["L2"],
    "both": ["C", "L2"],
}[TRAITORS]
WORDS = ["attack", "retreat", "nothing"]
DEFAULT = "retreat"  # Stands in for a missing message, and breaks ties.

# The rounds are synchronous: a message must arrive before its round ends.
ORDER_AT = 1
RELAY_AT = 3
DECIDE_AT = 5 if RELAY else RELAY_AT


def round_of(speaker: str) -> int:
    return 1 if speaker == COMMANDER else 2


def majority(votes: list[str], tie: str) -> str:
    """The value with more than half of the votes, or else `tie`."""
    for value in votes:
        if 2 * votes.count(value) > len(votes):
            return value
    return tie


@runs_on(
    "C L1 L2 L3", count=GENERALS, at=[(0.25, 0), (0, 1), (1, 1), (0.75, 0)]
)
class General(Node):
    """The commander speaks in round 1, and the lieutenants in round 2."""

    def on_start(self) -> None:
        self.heard = {}  # The order, according to each other general.
        self.script = {}  # What a traitor has been told to say to whom.
        self.decision = None
        self.round = 1
        if self.disk.get("started"):
            return  # One that has crashed counts as faulty, and stays silent.
        self.disk["started"] = True
        if self.id == COMMANDER:
            self.after(ORDER_AT, self.announce, ORDER)
        else:
            if RELAY:
                self.after(RELAY_AT, self.relay)
            self.after(DECIDE_AT, self.decide)

    def announce(self, value: str) -> None:
        """Tells every other lieutenant. A traitor says whatever it likes."""
        for to in self.audience():
            said = self.lie(to, value) if self.id in DISLOYAL else value
            self.record("say", to=to, value=said, truth=value)
            if said != "nothing":
                self.send(to, "order", value=said)

    def on_order(self, msg: Message) -> None:
        """Keeps each general's first message, unless its round is over."""
        if self.round <= round_of(msg.src):
            self.heard.setdefault(msg.src, msg.value)

    def relay(self) -> None:
        """Round 2: tells the other lieutenants what the commander said."""
        self.round = 2
        self.announce(self.heard.get(COMMANDER, DEFAULT))

    def decide(self) -> None:
        """Follows the majority of the order and the reports of it."""
        self.round = 3  # Anything that arrives from now on is too late.
        sources = self.peers if RELAY else [COMMANDER]
        votes = [self.heard.get(source, DEFAULT) for source in sources]
        tie = self.heard.get(COMMANDER, DEFAULT) if TRUSTING else DEFAULT
        self.decision = majority(votes, tie)
        self.record("decide", value=self.decision, votes=votes)

    def audience(self) -> list[str]:
        return [name for name in self.peers if name != COMMANDER]

    def lie(self, to: str, truth: str) -> str:
        """What a traitor says: the words chosen for it, or its usual lie."""
        if to in self.script:
            return self.script[to]
        match LIES:
            case "random":
                return random.choice(WORDS)
            case "retreat":
                return "retreat"
            case "split":
                return "retreat" if to == "L1" else "attack"
        return truth

    @command("Choose a traitor's message")
    def tell(self, to: str, value: str) -> None:
        """Makes a traitor say attack, retreat or nothing in its turn."""
        if self.id not in DISLOYAL:
            self.log(f"{self.id} is loyal, and will not lie.")
        elif to not in self.audience() or value not in WORDS:
            names = " or ".join(self.audience())
            self.log(f"Name {names}, and then attack, retreat or nothing.")
        else:
            self.script[to] = value

    def show(self) -> Look:
        leads = self.id == COMMANDER
        if self.id in DISLOYAL:
            return Look(
                "traitor", colour="bad", leader=leads, filled=True, timer=False
            )
        value = ORDER if leads else self.decision
        return Look(
            f"{value}s" if value else "loyal",
            colour=COLOURS.get(value),
            leader=leads,
            filled=value is not None,
            timer=False,
        )


# Properties and metrics. The traitors are the faults here: a crash or a late
# message is one fault more, so the search varies only the lies and duplicates.

LIEUTENANTS = General.names[1:]


def is_loyal(cluster: Cluster, name: str) -> bool:
    return name not in DISLOYAL and not cluster.events("crash", by=name)


def decisions(cluster: Cluster) -> dict[str, str]:
    """What each loyal lieutenant has decided."""
    decided = cluster.events("decide")
    return {e.node: e.value for e in decided if is_loyal(cluster, e.node)}


@invariant(survives="duplicate")
def agreement(cluster: Cluster) -> None:
    """All loyal lieutenants do the same."""
    who = {value: name for name, value in decisions(cluster).items()}
    assert len(who) <= 1, (
        f"{who['attack']} attacks, but {who['retreat']} retreats."
    )


@invariant(survives="duplicate")
def validity(cluster: Cluster) -> None:
    """Loyal lieutenants obey a loyal commander."""
    if is_loyal(cluster, COMMANDER):
        for name, value in decisions(cluster).items():
            assert value == ORDER, f"{name} {value}s against a loyal order."


@eventually(within=DECIDE_AT + 1, survives="duplicate")
def termination(cluster: Cluster) -> None:
    """Every loyal lieutenant decides."""
    for name in LIEUTENANTS:
        if is_loyal(cluster, name):
            assert name in decisions(cluster), f"{name} has not decided."


@metric
def attackers(cluster: Cluster) -> int:
    """Loyal lieutenants who have decided to attack."""
    return list(decisions(cluster).values()).count("attack")


@metric
def retreaters(cluster: Cluster) -> int:
    """Loyal lieutenants who have decided to retreat."""
    return list(decisions(cluster).values()).count("retreat")


# Pictures and narration.

COLOURS = {"attack": "blue", "retreat": "purple", "nothing": "grey"}
SPEAKERS = General.names if RELAY else [COMMANDER]


@message_style
def style(cluster: Cluster, msg: Event) -> Style:
    return Style(msg.value, COLOURS[msg.value])


def testimony(cluster: Cluster, speaker: str, to: str) -> Tile | Text | None:
    """What one general has told another; in brackets until it has arrived."""
    if speaker == to:
        return None
    listener = vars(cluster[to])
    said = [e for e in cluster.events("say", by=speaker) if e.to == to]
    if value := listener.get("heard", {}).get(speaker):
        is_lie = speaker != COMMANDER and value != said[-1].truth
        return Tile(value, COLOURS[value], sign="cross" if is_lie else None)
    if listener.get("round", 0) > round_of(speaker):
        return Tile("nothing", "grey")
    script = getattr(cluster[speaker], "script", {})
    draft = ""
    if speaker in DISLOYAL and LIES == "manual":
        heard = getattr(cluster[speaker], "heard", {})
        draft = ORDER if speaker == COMMANDER else heard.get(COMMANDER, "")
    value = said[-1].value if said else script.get(to, draft)
    # A dashed box would look like something that a goal lets you click.
    return Text(f"({value})", COLOURS[value]) if value else Text("…", "grey")


@stage
def who_said_what(cluster: Cluster) -> list[object]:
    rows = [
        [
            f"{speaker} says",
            *(testimony(cluster, speaker, to) for to in LIEUTENANTS),
        ]
        for speaker in SPEAKERS
    ]
    decided = decisions(cluster)
    verdicts = [
        Chip(decided[name], COLOURS[decided[name]]) if name in decided else None
        for name in LIEUTENANTS
    ]
    headings = ["", *(f"to {name}" for name in LIEUTENANTS)]
    caption = "Each lieutenant sees only its own column."
    rows.append(["Decision", *verdicts])
    legend = Legend(
        {"attack": "blue", "retreat": "purple"}, note="Brackets: not yet heard."
    )
    return [
        legend,
        Table(headings, rows, title="Who said what", caption=caption),
    ]


@results
def verdict(cluster: Cluster) -> list[object]:
    decided = decisions(cluster)
    values = set(decided.values())
    if not values:
        figure = Figure("Undecided", "so far")
    elif len(values) > 1:
        figure = Figure("Split", "decision", "bad")
    elif not is_loyal(cluster, COMMANDER):
        figure = Figure("Agreed", f"to {values.pop()}")
    elif values == {ORDER}:
        figure = Figure("Obeyed", f"the order to {ORDER}")
    else:
        figure = Figure("Disobeyed", f"the order to {ORDER}", "bad")
    heard = getattr(cluster["L1"], "heard", {})
    tiles = [
        Tile(f"{name}: {heard.get(name, '?')}", COLOURS.get(heard.get(name)))
        for name in SPEAKERS
        if name != "L1"
    ]
    chart = Chart("Votes received", length=7)
    for value in "attack", "retreat":
        chart.line(value, list(heard.values()).count(value), COLOURS[value])
    chart.limit("Majority", len(tiles) // 2 + 1)
    return [figure, Grid(tiles, columns=1, title="What L1 hears"), chart]


@narration
def story(cluster: Cluster, e: Event) -> str | None:
    match e.kind:
        case "say" if e.value == "nothing":
            return f"{e.node} sends {e.to} nothing, which counts as retreat."
        case "say" if e.node == COMMANDER:
            return f"The commander orders {e.to} to {e.value}."
        case "say" if e.value != e.truth:
            return f"{e.node} lies to {e.to}: “The order was to {e.value}”."
        case "say":
            return f"{e.node} reports an order to {e.value}."
        case "decide" if e.node not in DISLOYAL:
            share = f"{e.votes.count(e.value)} of {len(e.votes)}"
            return f"{e.node} {e.value}s, with {share} votes for that."
    return None
