"""A group chat with logical clocks, which delivers posts in causal order."""

from itertools import product

from faultline import *

system("Logical clocks", duration=24, latency=1.0)
CLOCK = param(
    "clock",
    "Clock",
    "vector",
    choices={"none": "None", "lamport": "Lamport", "vector": "Vector"},
    help="The logical clock that stamps each post and each receipt.",
)
CAUSAL = param("causal", "Causal delivery", True, help="Hold early posts back.")
QUESTIONS = param("questions", "Questions", 5, (0, 9), help="One every 4 s.")
ANSWERS = {"Lunch?": "Pizza!", "When?": "Noon!", "Where?": "Park!"}
scenario("A group chat")
scenario("A reply overtakes its question", "1100ms delay A.2 7s", causal=False)
scenario("The reply is held back", "1100ms delay A.2 7s")
scenario("Lamport clocks", clock="lamport")
scenario("A lost post blocks the rest", "1100ms drop A.2")


@runs_on("A B C")
class Member(Node):
    def on_start(self):
        self.me = self.ids.index(self.id)
        self.held = []
        zero = {"none": None, "lamport": 0, "vector": [0, 0, 0]}[CLOCK]
        self.clock = self.disk.get("clock", zero)
        self.chat = self.disk.setdefault("chat", [])
        self.delivered = self.disk.setdefault("delivered", [0, 0, 0])
        for turn in range(self.me, QUESTIONS, 3):
            self.after(1 + 4 * turn, self.post, list(ANSWERS)[self.me])

    def tick(self, post):
        """Counts an event: writing a post, or receiving one."""
        if CLOCK == "lamport":
            self.clock += 1
        elif CLOCK == "vector":
            self.clock[self.me] += 1
        self.disk["clock"] = self.clock
        self.record("tick", clock=self.clock, **post)

    def merge(self, clock):
        """Catches up with the clock that a message carries."""
        if CLOCK == "lamport":
            self.clock = max(self.clock, clock)
        elif CLOCK == "vector":
            self.clock = [max(self.clock[i], clock[i]) for i in range(3)]
        self.disk["clock"] = self.clock

    @command("Post", example="A Lunch?")
    def post(self, text: str):
        """Sends a word to the group. The next node answers a question."""
        post = {"text": text, "author": self.me, "deps": list(self.delivered)}
        self.tick(post)
        self.broadcast("post", text=text, clock=self.clock, post=post)
        self.deliver(post)

    def on_post(self, msg):
        self.merge(msg.clock)
        self.tick(msg.post)
        if msg.post not in self.chat + self.held:
            self.held.append(msg.post)
        while ready := [post for post in self.held if self.is_ready(post)]:
            self.held.remove(ready[0])
            self.deliver(ready[0])

    def is_ready(self, post):
        """Have we delivered everything that its author had delivered?"""
        return not CAUSAL or at_most(post["deps"], self.delivered)

    def deliver(self, post):
        self.chat.append(post)
        self.delivered[post["author"]] += 1
        self.record("deliver", id=str(sorted(post.items())), **post)
        if post["text"].endswith("?") and (post["author"] + 1) % 3 == self.me:
            self.after(2, self.post, ANSWERS.get(post["text"], "Yes!"))

    def show(self):
        return Card(
            colour=self.me,
            clock=written(self.clock),
            **({"delivered": written(self.delivered)} if CAUSAL else {}),
            chat=[Chip(post["text"], post["author"]) for post in self.chat],
            held=[Chip(p["text"], p["author"], solid=False) for p in self.held],
        )


def at_most(v, w):
    return v[0] <= w[0] and v[1] <= w[1] and v[2] <= w[2]


def less(v, w):
    return v < w if CLOCK == "lamport" else v != w and at_most(v, w)


def written(clock):
    return None if clock is None else str(clock).replace(" ", "")


@invariant(survives="latency crash pause partition loss duplicate slow clock")
def clocks_match_causality(cluster):
    """V(a) < V(b) exactly when a happened before b."""
    events = cluster.events("tick") if CLOCK != "none" else []
    # Every older pair has been checked already.
    new = [event for event in events if event.time == events[-1].time]
    for a, b in [*product(events, new), *product(new, events)]:
        before = cluster.happened_before(a, b)
        if less(a.clock, b.clock) != before:
            v, w = (f"{e.node}'s {written(e.clock)}" for e in (a, b))
            assert before, f"{v} < {w}, but no path leads that way."
            raise AssertionError(f"{v} happened before {w}, but is not lower.")


@invariant(survives="latency crash pause partition loss duplicate slow clock")
def causal_order(cluster):
    """A node delivers a post once, after all that its author had delivered."""
    seen, causes = {name: {} for name in Member.names}, {}
    for event in cluster.events("deliver"):
        node, text, chat = event.node, event.text, seen[event.node]
        assert event.id not in chat, f"{node} shows “{text}” twice."
        # A post's first delivery is at its author.
        for id, cause in causes.setdefault(event.id, dict(chat)).items():
            assert id in chat, f"{node} shows “{text}” before “{cause}”."
        chat[event.id] = text


@metric
def posts(cluster):
    """How many posts have been written."""
    return len({event.id for event in cluster.events("deliver")})


@metric
def undelivered(cluster):
    """How many posts are missing from the chats of the running nodes."""
    up = [node.id for node in cluster.running(Member)]
    shown = sum(event.node in up for event in cluster.events("deliver"))
    return len(up) * posts(cluster) - shown


@metric
def copies(cluster):
    """How many messages have carried a post, per post."""
    return len(cluster.sent("post")) / max(posts(cluster), 1)


@results
def diagram(cluster):
    lines, arrived = Timeline(Member.names), {}
    for e in cluster.events("tick"):
        arrived.setdefault((e.node, e.author, *e.deps), e.time)
        is_own = Member.names[e.author] == e.node
        lines.mark(e.node, e.time, written(e.clock) or e.text, e.author, is_own)
    for e in cluster.events("deliver"):
        if (start := arrived.get((e.node, e.author, *e.deps), e.time)) < e.time:
            lines.span(e.node, start, e.time, "held", "grey", solid=False)
    for e in cluster.received("post"):
        lines.arrow(e.src, e.cause.time, e.dest, e.time, e.post["author"])
    held = [p["deps"] for node in cluster.running(Member) for p in node.held]
    note = held and f"{len(held)} held back, waiting for {written(min(held))}"
    return [Figure(posts(cluster), "posted", note=note or ""), lines]
