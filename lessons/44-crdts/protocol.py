"""Three replicas of a shopping cart accept edits, gossip and merge."""

import random
from collections import deque
from itertools import combinations

from faultline import *

system("CRDT shopping cart", duration=20, latency=0.3)

MERGE = param(
    "merge",
    "Merge rule",
    "or-set",
    choices={"or-set": "OR-set", "union": "Union", "replace": "Overwrite"},
    help="How a replica combines two carts that conflict.",
)
PRIMARY = param("primary", "Edit only at A", False, help="B and C must ask A.")
RATE = param("rate", "Edit rate", 30, between=(0, 300), help="Edits a minute.")

scenario("Normal operation")
scenario("Milk returns", "8s partition C", "16s heal", merge="union", seed=4)
scenario("C refuses edits", "4s partition C", "16s heal", primary=True)

COLOURS = {"milk": "blue", "eggs": "purple", "tea": "green"}


@runs_on("A B C", at=[(0, 0), (0, 1), (1, 0.5)])
class Replica(Node):
    """Holds a copy of the cart, in which each add has a unique tag."""

    shopper = 0  # Each change of the edit rate brings a new one.

    def on_start(self) -> None:
        if not self.disk:
            version = dict.fromkeys(self.ids, 0)  # Edits seen from each node.
            self.disk.update(tags={}, tombstones=[], version=version)
        self.every(1.5, self.gossip)
        self.spawn(self.shop())

    def cart(self) -> list[str]:
        return sorted(set(self.disk["tags"].values()))

    def apply(self, op: str, item: str) -> None:
        """Makes an edit to this copy."""
        tags = self.disk["tags"]
        version = self.disk["version"]
        version[self.id] += 1
        if op == "add":
            tags[f"{self.id}{version[self.id]}"] = item
        else:
            for tag in [tag for tag in tags if tags[tag] == item]:
                del tags[tag]
                if MERGE == "or-set":
                    self.disk["tombstones"].append(tag)

    def merge(self, theirs: dict) -> None:
        """Combines another replica's state with our own."""
        mine = self.disk
        version = self.disk["version"]
        # If each side has edits that the other lacks, the carts conflict.
        behind = any(version[n] < theirs["version"][n] for n in version)
        ahead = any(version[n] > theirs["version"][n] for n in version)
        both = mine["tags"] | theirs["tags"]
        if MERGE == "or-set":
            dead = {*mine["tombstones"], *theirs["tombstones"]}
            mine["tags"] = {tag: both[tag] for tag in both if tag not in dead}
            mine["tombstones"] = sorted(dead)
        elif MERGE == "union" and behind and ahead:
            mine["tags"] = both
        elif behind:
            mine["tags"] = dict(theirs["tags"])
        for n in version:
            version[n] = max(version[n], theirs["version"][n])

    def gossip(self) -> None:
        self.broadcast("gossip", state=self.disk)

    def on_gossip(self, msg: Message) -> None:
        self.merge(msg.state)
        self.record("cart", items=self.cart())

    @command("Add or remove an item", example="A add tea")
    async def edit(self, op: str, item: str) -> None:
        """Edits a replica's cart; op is add or remove."""
        if op not in ("add", "remove"):
            self.log(f"Use add or remove, not {op}.")
        elif PRIMARY and self.id != "A":
            request = self.call("A", "edit", op=op, item=item, timeout=2)
            try:
                self.on_gossip(await request)
            except Timeout:
                self.record("refusal", op="refused", item=item)
        else:
            self.apply(op, item)
            self.record("edit", op=op, item=item)
            self.record("cart", items=self.cart())

    async def on_edit(self, msg: Message) -> None:
        await self.edit(msg.op, msg.item)
        self.reply(msg, "gossip", state=self.disk)

    async def shop(self, rate: int = RATE) -> None:
        """Plays a shopper, who edits the cart at random."""
        shopper = self.shopper
        while rate:
            await self.sleep(random.uniform(0, 360 / rate))
            if shopper != self.shopper:
                return
            item = random.choice(list(COLOURS))
            await self.edit("remove" if item in self.cart() else "add", item)

    @command("Set the edit rate")
    async def on_rate_change(self, rate: int) -> None:
        """Sets the number of edits a minute from now on."""
        self.shopper += 1
        await self.shop(rate)

    def show(self) -> Look:
        items = [Tile(item, COLOURS.get(item, "sky")) for item in self.cart()]
        return Look(
            name=f"Cart {self.id}",
            colour="grey",
            leader=PRIMARY and self.id == "A",
            holds=Slots(items, size=3, upright=True),
            durable=True,
        )


class View:
    """A replica's latest report of its cart, and what it knew by then."""

    def __init__(self) -> None:
        self.report: Event | None = None
        # The edits that have yet to reach it, in a queue for each author.
        self.unseen: dict[str, deque[Event]] = {}
        # The last that has reached it, for each author, operation and item.
        self.last: dict[tuple[str, str, str], Event | None] = {}
        # The items that those edits leave in the cart, each with its add.
        self.due: dict[str, Event] = {}


@fold(View)
def view_of(view: View, new: NewEvents, name: str) -> None:
    before = new.cluster.happened_before
    for edit in new.events("edit"):
        view.unseen.setdefault(edit.node, deque()).append(edit)
        view.last.setdefault((edit.node, edit.op, edit.item), None)
    for report in new.events("cart", by=name):
        view.report = report
        for queue in view.unseen.values():
            while queue and before(queue[0], report):
                edit = queue.popleft()
                view.last[edit.node, edit.op, edit.item] = edit
        seen = [edit for edit in view.last.values() if edit]
        adds = [edit for edit in seen if edit.op == "add"]
        for edit in seen:
            if edit.op != "add":
                adds = [
                    add
                    for add in adds
                    if not (add.item == edit.item and before(add, edit))
                ]
        view.due = {add.item: add for add in adds}


def views(cluster: Cluster) -> dict[Event, View]:
    """Each replica's latest report, with what it knew by then."""
    known = [view_of(cluster, name) for name in Replica.names]
    return {view.report: view for view in known if view.report}


def removal(cluster: Cluster, report: Event, item: str) -> str:
    """Says why an item should not be in a cart."""
    edits = [
        edit
        for edit in cluster.events("edit")
        if edit.item == item and cluster.happened_before(edit, report)
    ]
    for add in reversed([edit for edit in edits if edit.op == "add"]):
        for edit in edits:
            if edit.op == "remove" and cluster.happened_before(add, edit):
                return f"{edit.node} removed at {edit.time:.1f} s"
    return "it has seen nobody add"


def contents(items: list[str]) -> str:
    return f"[{', '.join(map(str, items))}]"


@invariant(survives="crash partition pause loss latency duplicate slow clock")
def convergence(cluster: Cluster) -> None:
    """Replicas that have received the same edits have the same cart."""
    known = views(cluster)
    for a, b in combinations(known, 2):
        agree = a.items == b.items or known[a].last != known[b].last
        assert agree, (
            f"After the same edits, {a.node} has {contents(a.items)} "
            f"but {b.node} has {contents(b.items)}."
        )


@invariant(survives="crash partition pause loss latency duplicate slow clock")
def observed_remove(cluster: Cluster) -> None:
    """An item is in a cart if and only if an add of it has not been undone."""
    for cart, view in views(cluster).items():
        for item in cart.items:
            assert item in view.due, (
                f"At {cart.time:.1f} s, {cart.node} has the {item} that "
                f"{removal(cluster, cart, item)}."
            )
        for item, add in view.due.items():
            assert item in cart.items, (
                f"At {cart.time:.1f} s, {cart.node} lacks the {item} that "
                f"{add.node} added at {add.time:.1f} s."
            )


@eventually(within=10, survives="crash partition pause loss latency duplicate")
def carts_agree(cluster: Cluster) -> None:
    """Once the edits stop, the running replicas end up with the same cart."""
    edits = cluster.events("edit", last=1)
    gossip = cluster.sent("gossip", last=1)
    if edits and gossip and edits[-1].index > gossip[-1].index:
        return  # The wait starts again with the next round of gossip.
    faults = {fault.node: fault.kind for fault in cluster.faults()}
    up = [name for name in Replica.names if faults.get(name) != "crash"]
    held = {cart.node: cart.items for cart in views(cluster)}
    for a, b in combinations(up, 2):
        agree = held.get(a, []) == held.get(b, [])
        assert agree, (
            f"{a} still has {contents(held.get(a, []))} "
            f"while {b} has {contents(held.get(b, []))}."
        )


@metric
def carts(cluster: Cluster) -> int:
    """How many different carts the replicas hold."""
    return len({tuple(cart.items) for cart in views(cluster)})


@metric
def edits(cluster: Cluster) -> int:
    """How many edits the replicas have accepted."""
    return cluster.count("edit")


@metric
def state_size(cluster: Cluster) -> int:
    """The characters of state in the latest gossip message."""
    latest = cluster.sent("gossip", last=1)
    return sum(len(str(getattr(msg, "state", ""))) for msg in latest)


def edit_timeline(cluster: Cluster) -> Timeline:
    events = cluster.events("edit", "refusal")
    names = sorted({"A", "C", *(e.node for e in events)})
    lane = {name: f"Replica {name}" for name in names}
    timeline = Timeline(lane.values(), title="Edits to the shopping cart")
    for e in events:
        colour = "bad" if e.kind == "refusal" else COLOURS.get(e.item)
        timeline.mark(lane[e.node], e.time, f"{e.op} {e.item}", colour)
    return timeline


def item_chart(copies: list[list[str]]) -> Chart:
    chart = Chart("How many of the 3 carts hold each item", length=20)
    for item in COLOURS:
        count = sum(item in cart for cart in copies)
        agreed = {0: ("none", "grey"), 3: ("all 3", "blue")}
        chart.state(item, *agreed.get(count, ("only 1 or 2", "orange")))
    return chart


def harm(cluster: Cluster) -> str:
    """What a shopper would complain about, if anything."""
    for cart, view in views(cluster).items():
        for item in sorted({*cart.items} ^ {*view.due}):
            if item in cart.items:
                return f"Someone removed {item}, yet {cart.node} has it"
            return f"Replica {cart.node} has lost the added {item}"
    refused = cluster.count("refusal")
    return f"Edits refused: {refused}" if refused else ""


@results
def summary(cluster: Cluster) -> list[object]:
    held = {cart.node: cart.items for cart in views(cluster)}
    copies = [held.get(name, []) for name in Replica.names]
    note = harm(cluster)
    verb = "agree" if all(cart == copies[0] for cart in copies) else "differ"
    figure = Figure(f"Carts {verb}", "", "bad" if note else None, note)
    if note and verb == "agree":
        fault = "Refusals" if cluster.count("refusal") else "Wrong"
        figure = Figure(fault, "although the carts agree", "bad", note)
    # A stream of edits is too dense to follow one by one.
    is_busy = RATE or cluster.commands("on_rate_change")
    return [figure, item_chart(copies) if is_busy else edit_timeline(cluster)]


def tag_table(cluster: Cluster) -> Table:
    """What an OR-set keeps behind each cart."""
    rows = []
    for node in cluster.all(Replica):
        tags = node.disk.get("tags", {})
        in_cart_order = sorted(tags, key=tags.get)
        live = [
            Tile(tag, COLOURS.get(tags[tag], "sky")) for tag in in_cart_order
        ]
        dead = list(node.disk.get("tombstones", []))
        dead[-4:] = [Tile(tag, sign="cross") for tag in dead[-4:]]
        counts = node.disk.get("version", {}).items()
        version = " ".join(f"{name}:{count}" for name, count in counts)
        rows.append([node.id, Slots(live, 3), Slots(dead, 4), version])
    headings = ["", "tags", "tombstones", "version"]
    return Table(headings, rows, title="Behind each cart")


def edit_table(cluster: Cluster) -> Table:
    """Which of the latest edits have reached each replica."""
    carts = {cart.node: cart for cart in views(cluster)}
    rows = []
    for name in Replica.names:
        tiles = []
        for edit in cluster.events("edit", last=4):
            text = ("+" if edit.op == "add" else "−") + edit.item
            if name in carts and cluster.happened_before(edit, carts[name]):
                tiles.append(Tile(text, COLOURS.get(edit.item, "sky")))
            else:
                tiles.append(Tile(text, solid=False))
        rows.append([name, Slots(tiles, size=4)])
    title = "Edits that each replica has seen"
    return Table(["", ""], rows, title=title, caption="Dashed: not seen yet.")


@stage
def knowledge(cluster: Cluster) -> list[object]:
    return [tag_table(cluster) if MERGE == "or-set" else edit_table(cluster)]


@message_style
def style(cluster: Cluster, msg: Event) -> Style | None:
    if msg.type == "edit":
        return Style(f"{msg.op} {msg.item}", COLOURS.get(msg.item))
    if msg.type == "gossip":
        items = sorted(set(msg.state.get("tags", {}).values()))
        return Style("gossip", "grey", ", ".join(items))
    return None


@narration
def story(cluster: Cluster, e: Event) -> str | None:
    match e.kind:
        # A command has the same kind, but is not part of the history.
        case "edit" if e in cluster.events("edit", recent=0):
            return f"Replica {e.node} {e.op}s {e.item}."
        case "refusal":
            return f"Replica {e.node} cannot reach A, and refuses an edit."
        case "cart" if cluster.history[e.index - 1].kind == "receive":
            earlier = cluster.events("cart", by=e.node, last=2)[:-1]
            if e.items != (earlier[0].items if earlier else []):
                items = ", ".join(e.items) or "nothing"
                return f"After a merge, {e.node}'s cart holds {items}."
    return None


# The exercise's checkers. The invariants believe the edits and carts that a
# replica records, so the first two compare those with what really happened.


@checker
def accepts_edits(cluster: Cluster) -> None:
    """A replica makes each edit that it is asked for at once, and no others."""
    made = [(e.time, e.node, e.op, e.item) for e in cluster.events("edit")]
    for asked in cluster.commands("edit"):
        edit = (asked.time, asked.node, asked.op, asked.item)
        if edit not in made:
            raise Violation(
                f"{asked.node} was asked to {asked.op} {asked.item} at "
                f"{asked.time:.1f} s, but did not.",
                at=asked.time,
                node=asked.node,
            )
        made.remove(edit)
    if made and not RATE and not cluster.commands("on_rate_change"):
        time, node, op, item = made[0]
        raise Violation(
            f"At {time:.1f} s, {node} recorded the edit “{op} {item}”, "
            "which nobody had asked for.",
            at=time,
            node=node,
        )


@checker
def reports_carts(cluster: Cluster) -> None:
    """A replica records its cart after each edit and each gossip message."""
    reports = {(e.node, e.time): e.index for e in cluster.events("cart")}
    changes = cluster.events("edit") + cluster.received("gossip")
    for e in sorted(changes, key=lambda event: event.index):
        if reports.get((e.node, e.time), -1) < e.index:
            cause = "an edit" if e.kind == "edit" else f"{e.src}'s gossip"
            raise Violation(
                f"{e.node} did not record its cart after {cause} at "
                f"{e.time:.1f} s.",
                at=e.time,
                node=e.node,
            )


@checker
def edits_spread(cluster: Cluster, limit: float) -> None:
    """Once the faults stop, every edit reaches every replica in time."""
    reports = {name: cluster.events("cart", by=name) for name in Replica.names}
    for edit in cluster.events("edit"):
        deadline = max(edit.time, cluster.last_fault) + limit
        if deadline > cluster.now:
            break
        for name, own in reports.items():
            view = next((v for v in reversed(own) if v.time <= deadline), None)
            if view is None or not cluster.happened_before(edit, view):
                raise Violation(
                    f"At {deadline:.1f} s, after {limit:g} s without faults, "
                    f"{name} has not merged “{edit.op} {edit.item}”, which "
                    f"{edit.node} accepted at {edit.time:.1f} s.",
                    at=deadline,
                    node=name,
                )


def largest(fields: dict) -> str:
    """A sentence about the field that takes the most room."""
    name = max(fields, key=lambda name: len(str(fields[name])))
    value = fields[name]
    if len(fields) == 1 and isinstance(value, dict) and value:
        return largest(value)
    text = f"The largest part is {name!r}, with {len(str(value))}"
    if isinstance(value, (list, dict)):
        return f"{text} in {len(value)} items."
    return f"{text}."


@checker
def small_state(cluster: Cluster, limit: float) -> None:
    """Messages and disks stay small, however many edits there were."""
    envelope = {"index", "time", "node", "kind", "type", "src", "dest"}
    for msg in cluster.sent():
        fields = vars(msg)
        state = {name: fields[name] for name in fields if name not in envelope}
        size = sum(len(str(value)) for value in state.values())
        if size > limit:
            raise Violation(
                f"At {msg.time:.1f} s, {msg.src} sent {msg.dest} a {msg.type} "
                f"message with {size} characters of state. {largest(state)}",
                at=msg.time,
                node=msg.src,
            )
    for node in cluster.all(Replica):
        size = len(str(node.disk))
        if size > limit:
            raise Violation(
                f"At {cluster.now:.1f} s, {node.id}'s disk holds "
                f"{size} characters. {largest(node.disk)}",
                node=node.id,
            )
