"""Two laptops read and write a comment thread that three replicas store.

The guarantees are those of Terry and others (1994), with these differences:

- One token stands for their read vector and their write vector.
- A replica that is behind makes a request wait. Theirs is passed over.
- A copy names its causes and waits for them, as in COPS, whereas their
  servers pass writes on in order.
- They assume one order of writes at every server. Concurrent posts here stay
  in their order of arrival, so replicas agree only on the set of posts.
- A post that times out is not in the token, so later posts may overtake it.
"""

import random

from faultline import *

system(
    "Session guarantees",
    duration=20,
    latency=0.4,
    links="Alice-R1 Alice-R2 Alice-R3 Bob-R1 Bob-R2 Bob-R3 R1-R2 R1-R3 R2-R3",
)
DESIGN = param(
    "design",
    "Design",
    "causal",
    choices={
        "any": "Any replica",
        "sticky": "Sticky routing",
        "tokens": "Session tokens",
        "causal": "Causal",
    },
    help="What keeps a laptop from reading a replica that is behind.",
)
LAG = param(
    "lag",
    "Replication lag",
    2.0,
    between=(0, 5),
    unit="s",
    help="How long a replica waits before it copies a post to the others.",
)
POSTS = param(
    "posts",
    "Posts each",
    3,
    between=(0, 12),
    help="How many posts each laptop makes by itself, refreshing after each.",
)
scenario("Reads wait for a replica to catch up")
scenario("Your own post vanishes", design="any")
scenario("A sticky replica crashes", "1s crash R1", design="sticky")
scenario(
    "An effect without its cause",
    "0s cut R1>R2",
    "0s post Alice Cinema? R1",
    "1s post Alice Tonight? R2",
    "3s refresh Bob R2",
    design="tokens",
    posts=0,
)
scenario(
    "The only copy is out of reach",
    "0s post Alice Cinema? R1",
    "1500ms partition R1",
    "2s refresh Alice R2",
    "9s heal",
    posts=0,
)

USES_TOKENS = DESIGN in ("tokens", "causal")
TIMEOUT = 4
REPAIR_INTERVAL = 15
COLOURS = {"Alice": "blue", "Bob": "green"}

# Entry i counts posts that were first accepted by replica i.
type Vector = list[int]


def covers(vector: Vector, needed: Vector) -> bool:
    return all(a >= b for a, b in zip(vector, needed, strict=True))


def merged(first: Vector, second: Vector) -> Vector:
    return [max(pair) for pair in zip(first, second, strict=True)]


@runs_on("Alice Bob", shape="client", at=[(0, 0), (0, 1)], reliable=True)
class Laptop(Node):
    """Makes one request at a time. Its token sums up what it has seen."""

    def on_start(self) -> None:
        self.disk.setdefault("token", [0, 0, 0])
        self.disk.setdefault("written", 0)
        self.screen: list[str] = []
        # Each task is a text to post, or None to read, and where to send it.
        self.tasks: list[tuple[str | None, str]] = []
        position = self.ids.index(self.id)
        self.replica = Replica.names[position]
        for turn in range(self.disk["written"], POSTS):
            self.after(4 * turn + 2 * position, self.chat, turn + 1)

    async def write(self, text: str) -> None:
        self.disk["written"] += 1
        key = f"{self.id}/{self.disk['written']}"
        try:
            await self.request("post", key=key, text=text)
        except Timeout:
            return  # It may have been stored, so a retry could post it twice.
        self.screen.append(text)
        self.record("posted", keys=[key], replica=self.replica)

    async def read(self) -> None:
        while True:
            try:
                reply = await self.request("read")
            except Timeout:
                continue
            self.screen = reply.texts
            self.record("shown", keys=reply.thread, replica=self.replica)
            return

    async def request(self, kind: str, **fields: object) -> Message:
        """Asks the current replica, and moves to the next if it is silent."""
        token = self.disk["token"]
        try:
            reply = await self.call(
                self.replica, kind, token=token, timeout=TIMEOUT, **fields
            )
        except Timeout:
            self.record("timeout", replica=self.replica)
            following = Replica.names.index(self.replica) + 1
            self.replica = Replica.names[following % len(Replica.names)]
            raise
        if USES_TOKENS:
            self.disk["token"] = merged(token, reply.vector)
        return reply

    # What the user does. Each action waits for the one before it.

    @command("Alice posts", example="Alice Hello")
    def post(self, text: str, replica: str = "any") -> None:
        """Adds a post to the thread. Sticky routing ignores `replica`."""
        self.enqueue(text, replica)

    @command("Alice refreshes", example="Alice")
    def refresh(self, replica: str = "any") -> None:
        """Reads the thread. Sticky routing ignores `replica`."""
        self.enqueue(None, replica)

    @command("Respond")
    def respond(self, text: str, replica: str = "any") -> None:
        """Posts only if the screen shows something to respond to."""
        if self.screen:
            self.post(text, replica)

    def chat(self, turn: int) -> None:
        self.post(f"{self.id[0]}{turn}")
        self.refresh()

    def enqueue(self, text: str | None, replica: str) -> None:
        if replica not in ("any", *Replica.names):
            self.log(f"There is no replica {replica}: use R1, R2 or R3.")
            return
        self.tasks.append((text, replica))
        if len(self.tasks) == 1:
            self.spawn(self.work())

    async def work(self) -> None:
        while self.tasks:
            text, replica = self.tasks[0]
            if replica == "any":
                replica = random.choice(Replica.names)
            if DESIGN != "sticky":
                self.replica = replica
            await (self.read() if text is None else self.write(text))
            self.tasks.pop(0)

    def show(self) -> Look:
        token = as_text(self.disk["token"]) if USES_TOKENS else None
        return Look(value=token, colour=COLOURS[self.id], timer=False)


@runs_on("R1 R2 R3", at=[(0.6, 0), (0.6, 1), (1, 0.5)])
class Replica(Node):
    """Accepts posts on its own, and copies them to the others later."""

    def on_start(self) -> None:
        self.disk.setdefault("thread", [])
        self.disk.setdefault("vector", [0, 0, 0])
        self.held: dict[str, dict] = {}  # Copies that came too early, by key.
        self.waiting: dict[str, Message] = {}  # Each laptop's last request.
        self.every(REPAIR_INTERVAL, self.ask_for_missing)

    def on_read(self, msg: Message) -> None:
        if not covers(self.disk["vector"], msg.token):
            return self.postpone(msg)
        self.reply(
            msg,
            thread=[post["key"] for post in self.disk["thread"]],
            texts=[post["text"] for post in self.disk["thread"]],
            vector=self.disk["vector"],
        )

    def on_post(self, msg: Message) -> None:
        if self.has(msg.key):
            return  # The network has duplicated the request.
        # What any replica must have stored before it may show this post.
        after = list(msg.token) if DESIGN == "causal" else [0, 0, 0]
        if not covers(self.disk["vector"], after):
            return self.postpone(msg)
        # In every design, one replica's posts stay in order. That is what
        # lets a count stand for a set of posts.
        me = self.ids.index(self.id)
        after[me] = self.disk["vector"][me]
        post = {"key": msg.key, "text": msg.text, "origin": me, "after": after}
        self.store(post)
        with_post = list(after)
        with_post[me] += 1
        self.reply(msg, vector=with_post)
        self.after(LAG, self.replicate, post)

    def replicate(self, post: dict) -> None:
        self.broadcast("copy", post=post)

    def on_copy(self, msg: Message) -> None:
        if self.has(msg.post["key"]):
            return
        self.held[msg.post["key"]] = msg.post
        while post := self.next_ready():
            self.store(self.held.pop(post["key"]))
        self.serve_waiting()

    def serve_waiting(self) -> None:
        for laptop, request in list(self.waiting.items()):
            if covers(self.disk["vector"], request.token):
                del self.waiting[laptop]
                serve = self.on_read if request.type == "read" else self.on_post
                serve(request)

    def next_ready(self) -> dict | None:
        for post in self.held.values():
            if covers(self.disk["vector"], post["after"]):
                return post
        return None

    def has(self, key: str) -> bool:
        return any(post["key"] == key for post in self.disk["thread"])

    def store(self, post: dict) -> None:
        self.disk["thread"].append(post)
        self.disk["vector"][post["origin"]] += 1
        self.record("stored", key=post["key"], text=post["text"])

    def postpone(self, request: Message) -> None:
        self.waiting[request.src] = request
        self.record("postponed", laptop=request.src, request=request.type)

    def ask_for_missing(self) -> None:
        """Anti-entropy, which makes up for copies that were lost."""
        self.broadcast("have", vector=self.disk["vector"])

    def on_have(self, msg: Message) -> None:
        for post in self.disk["thread"]:
            origin = post["origin"]
            number = post["after"][origin] + 1
            if number > msg.vector[origin]:
                self.send(msg.src, "copy", post=post)

    def show(self) -> Look:
        waits = [f"{name} waits" for name in self.waiting]
        role = "Both wait" if len(waits) > 1 else "".join(waits)
        vector = as_text(self.disk["vector"]) if USES_TOKENS else None
        return Look(role, value=vector, durable=True, timer=False)


# The properties use what the laptops wrote and saw, and never the vectors.
# One read can break all three invariants, and the stage names only the first.


@fold(dict)
def posts(by_key: dict[str, Event], new: NewEvents) -> None:
    by_key.update({e.key: e for e in new.sent("post")})


class Session:
    """What one laptop has posted and been shown."""

    def __init__(self) -> None:
        self.posted: set[str] = set()
        self.shown: set[str] = set()
        self.past: list[str] = []  # Both, in the order in which they came.
        self.sent: list[tuple[str, int]] = []  # With the past's length then.
        self.screen: set[str] = set()
        # What its latest read lacked, of the posts above.
        self.lacks_posted: set[str] = set()
        self.lacks_shown: set[str] = set()

    def add(self, e: Event) -> None:
        if e.kind == "send":
            self.sent.append((e.key, len(self.past)))
            return
        keys = set(e.keys)
        self.past += keys - self.shown - self.posted
        if e.kind == "posted":
            self.posted |= keys
            self.screen |= keys
        else:
            self.lacks_posted = self.posted - keys
            self.lacks_shown = self.shown - keys
            self.shown |= keys
            self.screen = keys

    def before(self, keys: set[str]) -> list[str]:
        """Its past only grows, so its last post among these has all causes."""
        lengths = (length for key, length in reversed(self.sent) if key in keys)
        return self.past[: next(lengths, 0)]


class Sessions:
    """Both laptops' sessions, and the reads that broke a guarantee."""

    def __init__(self) -> None:
        self.of = {name: Session() for name in Laptop.names}
        self.gaps: dict[int, set[str]] = {}  # Missing posts, by a read's index.
        self.missed_own = 0
        self.reads: list[Event] = []

    def causes(self, read: Event) -> set[str]:
        """What the authors of a read's posts had written or seen beforehand."""
        keys = set(read.keys)
        return set().union(*(one.before(keys) for one in self.of.values()))

    def require(self, read: Event, keys: set[str]) -> None:
        if gap := keys - set(read.keys):
            self.gaps.setdefault(read.index, set()).update(gap)


@fold(Sessions)
def sessions(both: Sessions, new: NewEvents) -> None:
    events = new.sent("post") + new.events("posted", "shown")
    for e in sorted(events, key=lambda event: event.index):
        own = both.of[e.node]
        own.add(e)
        if e.kind == "shown":
            both.missed_own += bool(own.lacks_posted)
            both.reads.append(e)
            both.require(e, both.causes(e).union(own.past))
        elif e.kind == "send" and any(
            e.key in one.shown for one in both.of.values()
        ):
            # A laptop that has lost its disk reuses a key, with new causes.
            for read in both.reads:
                both.require(read, both.causes(read))


def report(cluster: Cluster, read: Event, keys: set[str], why: str) -> None:
    """Fails with the first of the posts that a read lacks, if there is one."""
    for key in sorted(keys):
        text = posts(cluster)[key].text
        raise AssertionError(f"{read.node} {why} “{text}”.")


@invariant(survives="crash pause partition loss latency duplicate")
def causes_included(cluster: Cluster) -> None:
    """A read with a post includes all that its author had written or read."""
    for read in cluster.events("shown", last=1):
        needed = sessions(cluster).causes(read) - set(read.keys)
        report(cluster, read, needed, "sees a post without its cause,")


@invariant(survives="crash pause partition loss latency duplicate")
def monotonic_reads(cluster: Cluster) -> None:
    """A read includes every post that its laptop has read before."""
    for read in cluster.events("shown", last=1):
        seen = sessions(cluster).of[read.node].lacks_shown
        report(cluster, read, seen, "can no longer see")


@invariant(survives="crash pause partition loss latency duplicate")
def read_your_writes(cluster: Cluster) -> None:
    """A read includes every acknowledged post of its own laptop."""
    for read in cluster.events("shown", last=1):
        own = sessions(cluster).of[read.node].lacks_posted
        report(cluster, read, own, "posted but cannot see")


@fold(set)
def copies(stored: set[tuple[str, str]], new: NewEvents) -> None:
    stored.update((e.node, e.key) for e in new.events("stored"))


@fold(dict)
def copies_due(authors: dict[tuple[str, str], str], new: NewEvents) -> None:
    """Who wrote each acknowledged post that a replica has yet to store."""
    for e in new.events("posted"):
        for replica in Replica.names:
            if (replica, e.keys[0]) not in copies(new.cluster):
                authors[replica, e.keys[0]] = e.node
    for e in new.events("stored"):
        authors.pop((e.node, e.key), None)


@eventually(
    within=REPAIR_INTERVAL + 15, survives="crash pause partition loss latency"
)
def posts_spread(cluster: Cluster) -> None:
    """Every acknowledged post reaches every replica."""
    for (replica, _), author in copies_due(cluster).items():
        raise AssertionError(f"{replica} lacks a post by {author}.")


@eventually(
    within=REPAIR_INTERVAL + 10, survives="crash pause partition loss latency"
)
def reads_answered(cluster: Cluster) -> None:
    """Every read is answered."""
    for laptop in Laptop.names:
        ends = cluster.events("shown", "crash", by=laptop, last=1)
        for read in cluster.sent("read", by=laptop, last=1):
            assert ends and ends[-1].time >= read.time, (
                f"{laptop} is still waiting for the thread."
            )


@metric
def reads(cluster: Cluster) -> int:
    """Reads that have been answered."""
    return cluster.count("shown")


@metric
def missed_own(cluster: Cluster) -> int:
    """Reads that lacked one of the reader's own posts."""
    return sessions(cluster).missed_own


@metric
def postponed(cluster: Cluster) -> int:
    """Requests that had to wait for a replica to catch up."""
    return cluster.count("postponed")


# The pictures.


def as_text(vector: Vector) -> str:
    return ",".join(str(count) for count in vector)


def missing(cluster: Cluster, read: Event) -> set[str]:
    return sessions(cluster).gaps.get(read.index, set())


def screen(cluster: Cluster, laptop: str) -> tuple[set[str], set[str]]:
    """The posts on a laptop's screen, and those that it wrongly lacks."""
    visible = sessions(cluster).of[laptop].screen
    for read in cluster.events("shown", by=laptop, last=1):
        return visible, missing(cluster, read)
    return visible, set()


@stage
def threads(cluster: Cluster) -> list[object]:
    """A column for each recent post, so that a gap stands out."""
    columns = 4 if POSTS else 2
    recent = cluster.sent("post", last=columns)

    def row(name: str, has: set[str], lacks: set[str], gap: Tile) -> list:
        tiles = [Tile(solid=False)] * columns
        for column, post in enumerate(recent):
            if post.key in has:
                tiles[column] = Tile(post.text, COLOURS[post.node])
            elif post.key in lacks:
                tiles[column] = gap
        return [name, *tiles]

    gap = Tile("" if POSTS else "missing", "bad", sign="cross")
    rows = [
        row(f"{laptop} sees", *screen(cluster, laptop), gap)
        for laptop in Laptop.names
    ]
    gap = Tile("" if POSTS else "hidden", "grey", sign="pause")
    for node in cluster.all(Replica):
        stored = {post["key"] for post in node.disk.get("thread", [])}
        held = set(getattr(node, "held", []))
        rows.append(row(f"{node.id} has", stored, held, gap))
    return [Table([""] * (columns + 1), rows, title="The thread")]


@message_style
def style(cluster: Cluster, msg: Event) -> Style:
    match msg.type:
        case "post":
            return Style(msg.text, COLOURS[msg.src])
        case "copy":
            post = posts(cluster)[msg.post["key"]]
            return Style(post.text, COLOURS[post.node])
        case "read" if USES_TOKENS:
            return Style(f"read ≥ {as_text(msg.token)}", COLOURS[msg.src])
        case "read":
            return Style("read", COLOURS[msg.src])
        case "read_ok":
            count = len(msg.thread)
            label = "1 post" if count == 1 else f"{count} posts"
            return Style(label, COLOURS[msg.dest])
        case "post_ok":
            return Style("saved", COLOURS[msg.dest])
    return Style("", "grey")


@results
def summary(cluster: Cluster) -> list[object]:
    shown, broken = reads(cluster), sessions(cluster).gaps
    lines = Timeline(
        ["Alice", *Replica.names, "Bob"],
        10 if POSTS else 6,
        title="Where each read went",
        caption="A replica's marks are posts arriving. Arrows answer reads.",
    )
    known = posts(cluster)
    for e in cluster.events("stored", recent=10):
        lines.mark(e.node, e.time, e.text, COLOURS[known[e.key].node])
    for e in cluster.received("read_ok", recent=10):
        lines.arrow(e.src, e.cause.time, e.node, e.time, COLOURS[e.node])
    for e in cluster.events("shown", recent=10):
        if e.index in broken:
            lines.mark(e.node, e.time, "gap", "bad")
        else:
            lines.mark(e.node, e.time, "fine", COLOURS[e.node])
    for e in cluster.events("timeout", recent=10):
        lines.mark(e.node, e.time, "timeout", "grey", solid=False)
    figure = Figure(
        f"{len(broken)} of {shown}" if shown else 0,
        "reads broke a guarantee",
        "bad" if broken else None,
    )
    return [figure, lines]


@narration
def story(cluster: Cluster, e: Event) -> str | None:
    match e.kind:
        case "stored":
            return f"{e.node} adds “{e.text}” to its thread."
        case "postponed":
            return f"{e.node} is behind, so {e.laptop}'s {e.request} waits."
        case "timeout":
            return f"{e.node} gives up waiting for {e.replica}."
        case "shown":
            for key in sorted(missing(cluster, e)):
                text = posts(cluster)[key].text
                return f"{e.node} reads {e.replica}, where “{text}” is missing."
            return f"{e.node} reads the thread from {e.replica}."
        case "receive" if e.type == "copy":
            if e.post["key"] in cluster[e.node].held:
                return f"{e.node} holds “{e.post['text']}” back for now."
    return None
