"""Three replicas of a shopping cart accept edits, gossip and merge."""

import random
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
    def on_start(self):
        if not self.disk:
            version = dict.fromkeys(self.ids, 0)  # Edits seen from each node.
            self.disk.update(tags={}, tombstones=[], version=version)
        self.every(1.5, self.gossip)
        self.spawn(self.shop())

    def cart(self):
        return sorted(set(self.disk["tags"].values()))

    def apply(self, op, item):
        tags, version = self.disk["tags"], self.disk["version"]
        version[self.id] += 1
        if op == "add":
            tags[f"{self.id}{version[self.id]}"] = item
        else:
            for tag in [tag for tag in tags if tags[tag] == item]:
                del tags[tag]
                if MERGE == "or-set":
                    self.disk["tombstones"].append(tag)

    def merge(self, theirs):
        mine, version = self.disk, self.disk["version"]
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

    def gossip(self):
        self.broadcast("gossip", state=self.disk)

    def on_gossip(self, msg):
        self.merge(msg.state)
        self.record("cart", items=self.cart())

    @command("Add or remove an item", example="A add tea")
    async def edit(self, op: str, item: str):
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

    async def on_edit(self, msg):
        await self.edit(msg.op, msg.item)
        self.reply(msg, "gossip", state=self.disk)

    async def shop(self):
        while RATE:
            await self.sleep(random.uniform(0, 360 / RATE))
            item = random.choice(list(COLOURS))
            await self.edit("remove" if item in self.cart() else "add", item)

    def show(self):
        rows = {"cart": [Chip(item, COLOURS.get(item)) for item in self.cart()]}
        if MERGE == "or-set":
            tags, dead = self.disk["tags"], self.disk["tombstones"]
            live = sorted(tags, key=tags.get)  # In the order of the cart.
            rows["tags"] = [Chip(tag, COLOURS.get(tags[tag])) for tag in live]
            rows["tombstones"] = [Chip(tag, "grey") for tag in dead]
        return Card(colour="grey", leader=PRIMARY and self.id == "A", **rows)


def judge(cluster, view):
    """Notes which edits had reached a replica, and which items they leave."""
    before = cluster.happened_before
    view.edits = [edit for edit in cluster.events("edit") if before(edit, view)]
    last = {(edit.node, edit.op, edit.item): edit for edit in view.edits}
    adds = {edit for edit in last.values() if edit.op == "add"}
    for edit in set(last.values()) - adds:
        adds -= {a for a in adds if a.item == edit.item and before(a, edit)}
    view.due = {add.item for add in adds}
    return view


def views(cluster):
    latest = {view.node: view for view in cluster.events("cart")}.values()
    return [v if hasattr(v, "due") else judge(cluster, v) for v in latest]


@invariant(survives="crash partition pause loss latency duplicate slow clock")
def convergence(cluster):
    """Replicas that have received the same edits have the same cart."""
    for a, b in combinations(views(cluster), 2):
        agree = a.items == b.items or a.edits != b.edits
        assert agree, f"{a.node} and {b.node} differ after the same edits."


@invariant(survives="crash partition pause loss latency duplicate slow clock")
def observed_remove(cluster):
    """An item is in a cart if and only if an add of it has not been undone."""
    for view in views(cluster):
        due, held = view.due, set(view.items)
        assert held <= due, f"The removed {min(held - due)} is in a cart."
        assert due <= held, f"{view.node} has lost the {min(due - held)}."


@metric
def carts(cluster):
    """How many different carts the replicas hold."""
    return len({tuple(view.items) for view in views(cluster)})


@metric
def edits(cluster):
    """How many edits the replicas have accepted."""
    return len(cluster.events("edit"))


@metric
def state_size(cluster):
    """The characters of state in the latest gossip message."""
    return sum(len(str(msg.state)) for msg in cluster.sent("gossip")[-1:])


@results
def summary(cluster):
    events, differ = cluster.events("edit", "refusal"), carts(cluster) > 1
    timeline = Timeline(sorted({"A", "C", *(e.node for e in events)}), 10)
    for edit in events:
        colour = "bad" if edit.kind == "refusal" else COLOURS.get(edit.item)
        timeline.mark(edit.node, edit.time, f"{edit.op} {edit.item}", colour)
    return [Figure("Carts differ" if differ else "Carts agree", ""), timeline]
