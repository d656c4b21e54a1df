"""A group chat with logical clocks, which delivers posts in causal order."""

from bisect import bisect
from itertools import takewhile, zip_longest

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

Timestamp = int | list[int] | None


@runs_on("A B C")
class Member(Node):
    """One member of the group, with its own copy of the chat."""

    def on_start(self) -> None:
        self.me = self.ids.index(self.id)
        self.held = []  # Posts that have arrived, but cannot be shown yet.
        zero = {"none": None, "lamport": 0, "vector": [0, 0, 0]}[CLOCK]
        self.clock = self.disk.get("clock", zero)
        self.chat = self.disk.setdefault("chat", [])
        self.delivered = self.disk.setdefault("delivered", [0, 0, 0])
        for turn in range(self.me, QUESTIONS, 3):
            self.after(1 + 4 * turn, self.post, list(ANSWERS)[self.me])

    def tick(self, post: dict) -> None:
        """Counts an event: writing a post, or receiving one."""
        if CLOCK == "lamport":
            self.clock += 1
        elif CLOCK == "vector":
            self.clock[self.me] += 1
        self.disk["clock"] = self.clock
        self.record("tick", clock=self.clock, **post)

    def merge(self, clock: Timestamp) -> None:
        """Catches up with the clock that a message carries."""
        if CLOCK == "lamport":
            self.clock = max(self.clock, clock)
        elif CLOCK == "vector":
            self.clock = [max(self.clock[i], clock[i]) for i in range(3)]
        self.disk["clock"] = self.clock

    @command("Post", example="A Lunch?")
    def post(self, text: str) -> None:
        """Sends a word to the group. The next node answers a question."""
        post = {"text": text, "author": self.me, "deps": list(self.delivered)}
        self.tick(post)
        self.broadcast("post", text=text, clock=self.clock, post=post)
        self.deliver(post)

    def on_post(self, msg: Message) -> None:
        self.merge(msg.clock)
        self.tick(msg.post)
        if msg.post not in self.chat + self.held:
            self.held.append(msg.post)
        while ready := [post for post in self.held if self.is_ready(post)]:
            self.held.remove(ready[0])
            self.deliver(ready[0])

    def is_ready(self, post: dict) -> bool:
        """Have we delivered everything that its author had delivered?"""
        return not CAUSAL or at_most(post["deps"], self.delivered)

    def deliver(self, post: dict) -> None:
        """Shows a post in the chat, and answers it if it is our turn."""
        self.chat.append(post)
        self.delivered[post["author"]] += 1
        self.record("deliver", id=str(sorted(post.items())), **post)
        is_our_turn = (post["author"] + 1) % 3 == self.me
        if post["text"].endswith("?") and is_our_turn:
            self.after(2, self.post, ANSWERS.get(post["text"], "Yes!"))

    def show(self) -> Look:
        return Look(colour=self.me, value=written(self.clock))


def at_most(v: list[int], w: list[int]) -> bool:
    """Whether no entry of one vector is above that of another."""
    return v[0] <= w[0] and v[1] <= w[1] and v[2] <= w[2]


def less(v: Timestamp, w: Timestamp) -> bool:
    """Whether one timestamp is lower than another."""
    return v < w if CLOCK == "lamport" else v != w and at_most(v, w)


def written(clock: Timestamp) -> str | None:
    return None if clock is None else str(clock).replace(" ", "")


@fold(list)
def ticks_at(ticks: list[Event], new: NewEvents, node: str) -> None:
    ticks.extend(new.events("tick", by=node))


def neighbours(cluster: Cluster, tick: Event) -> list[Event]:
    """The ticks at the edge of this one's past, and any with a higher clock.

    Both orders are transitive, so the others need no comparison with it,
    unless they are just as new.
    """

    def is_unknown(other: Event) -> bool:
        return not cluster.happened_before(other, tick)

    found = list(filter(is_unknown, cluster.events("tick", recent=0)))
    for name in Member.names:
        ticks = ticks_at(cluster, name)
        past = bisect(ticks, False, key=is_unknown)
        found += ticks[max(past - 1, 0) : past + 1]
        found += takewhile(lambda e: less(tick.clock, e.clock), reversed(ticks))
    return sorted(found, key=lambda event: event.index)


@invariant(survives="latency crash pause partition loss duplicate slow clock")
def clocks_match_causality(cluster: Cluster) -> None:
    """V(a) < V(b) exactly when a happened before b."""
    new = cluster.events("tick", recent=0) if CLOCK != "none" else []
    pairs = [(a, b) for b in new for a in neighbours(cluster, b) if a is not b]
    for a, b in pairs + [(b, a) for a, b in pairs]:
        before = cluster.happened_before(a, b)
        if less(a.clock, b.clock) != before:
            v, w = (f"{e.node}'s {written(e.clock)}" for e in (a, b))
            assert before, f"{v} < {w}, but no path leads that way."
            raise AssertionError(
                f"{v} for “{a.text}” happened before {w} for “{b.text}”, "
                "but is not lower."
            )


@fold(dict)
def originals(first: dict[str, Event], new: NewEvents) -> None:
    """Each post's first delivery, which is at its author, by the post's id."""
    for event in new.events("deliver"):
        first.setdefault(event.id, event)


class Backlog:
    """How one node's deliveries compare with those of the others."""

    def __init__(self) -> None:
        self.has: set[str] = set()
        # Each node's deliveries of posts that this one lacks, oldest first.
        self.lacks = {name: {} for name in Member.names}
        self.mistakes: list[str] = []


@fold(Backlog)
def backlog(own: Backlog, new: NewEvents, node: str) -> None:
    for e in new.events("deliver"):
        if e.node != node:
            if e.id not in own.has:
                own.lacks[e.node].setdefault(e.id, e)
            continue
        first = originals(new.cluster)[e.id]
        oldest = next(iter(own.lacks[first.node].values()), first)
        if e.id in own.has:
            own.mistakes.append(f"“{e.text}” twice")
        elif oldest.index < first.index:
            own.mistakes.append(f"“{e.text}” before “{oldest.text}”")
        own.has.add(e.id)
        for missing in own.lacks.values():
            missing.pop(e.id, None)


@invariant(survives="latency crash pause partition loss duplicate slow clock")
def causal_order(cluster: Cluster) -> None:
    """A node delivers a post once, after all that its author had delivered."""
    for name in Member.names:
        mistakes = backlog(cluster, name).mistakes
        assert not mistakes, f"{name} shows {mistakes[0]}."


# Nothing is resent until the exercise, so a lost message violates this.
@eventually(within=12 + 4 * QUESTIONS, survives="latency pause duplicate")
def all_delivered(cluster: Cluster) -> None:
    """A post that a running node has delivered reaches every running node."""
    up = running(cluster)
    for name in up:
        for other in up:
            missing = backlog(cluster, name).lacks[other]
            assert not missing, f"{name} lacks “{missing[min(missing)].text}”."


@fold(dict)
def last_faults(kinds: dict[str, str], new: NewEvents) -> None:
    kinds.update({fault.node: fault.kind for fault in new.faults()})


def running(cluster: Cluster) -> list[str]:
    """Unlike cluster.running, this does not rerun its caller at each change."""
    last = last_faults(cluster)
    return [name for name in Member.names if last.get(name) != "crash"]


@metric
def posts(cluster: Cluster) -> int:
    """How many posts have been written."""
    return len(originals(cluster))


@metric
def undelivered(cluster: Cluster) -> int:
    """How many posts are missing from the chats of the running nodes."""
    up = running(cluster)
    shown = sum(cluster.count("deliver", by=name) for name in up)
    return len(up) * posts(cluster) - shown


@fold(int)
def copies_sent(count: int, new: NewEvents) -> int:
    return count + len(new.sent("post"))


@metric
def copies(cluster: Cluster) -> float:
    """How many messages have carried a post, per post."""
    return copies_sent(cluster) / max(posts(cluster), 1)


class Fates:
    """What a node has done with each post that has reached it."""

    def __init__(self) -> None:
        self.arrived: dict[tuple, float] = {}
        self.shown: dict[tuple, float] = {}
        self.held: set[tuple] = set()
        self.early: set[tuple] = set()
        self.counts = [0, 0, 0]  # Of the posts shown, by author.
        self.needed = [0, 0, 0]  # What those posts depend on.

    def of(self, post: tuple) -> str:
        if post in self.early:
            return "too early"
        if post not in self.shown:
            return "held back" if post in self.held else "not arrived"
        wait = self.shown[post] - self.arrived.get(post, self.shown[post])
        return f"waited {wait:.1f} s" if wait else "shown"


@fold(Fates)
def fates(chat: Fates, new: NewEvents, node: str) -> None:
    for e in new.events("tick", by=node):
        post = (e.author, *e.deps)
        chat.arrived.setdefault(post, e.time)
        if post not in chat.shown:
            chat.held.add(post)
    for e in new.events("deliver", by=node):
        post = (e.author, *e.deps)
        chat.shown[post] = e.time
        chat.held.discard(post)
        if at_most(e.deps, chat.counts):
            chat.early.discard(post)
        else:
            chat.early.add(post)
        chat.counts[e.author] += 1
        chat.needed = [max(chat.needed[i], e.deps[i]) for i in range(3)]


@fold(list)
def latest_posts(latest: list[Event], new: NewEvents) -> list[Event]:
    own = [e for e in new.events("deliver") if Member.names[e.author] == e.node]
    return (latest + own)[-10:]


def post_table(cluster: Cluster, chats: list[Fates]) -> Table:
    rows = []
    colours = {"too early": "bad", "not arrived": "grey"}
    for e in latest_posts(cluster):
        row = [chat.of((e.author, *e.deps)) for chat in chats]
        cells = [Text(fate, colours.get(fate)) for fate in row]
        rows.append([Text(f"{e.node}: {e.text}", e.author), *cells])
    caption = "Too early: shown before an earlier post that it depends on."
    if CAUSAL:
        caption = "A post waits for all those that its author had read."
    headings = ["Post", *(f"In {name}'s chat" for name in Member.names)]
    return Table(headings, rows, scrolls=True, caption=caption)


def chat_chart(cluster: Cluster, chats: list[Fates]) -> Chart:
    chart = Chart("Each chat over time", length=24)
    total = posts(cluster)
    for name, chat in zip(Member.names, chats, strict=True):
        state = "up to date", "grey"
        if not at_most(chat.needed, chat.counts):
            state = "reply without its cause", "bad"
        elif chat.held:
            state = "holding back", "purple"
        elif sum(chat.counts) < total:
            state = "behind", "sky"
        chart.state(f"Node {name}", *state)
    return chart


def diagram(cluster: Cluster) -> Timeline:
    title = "Posts written (solid) and received (dashed)"
    caption = {
        "none": "Each arrow carries a post to another node.",
        "lamport": "Each number is the node's Lamport clock at that event.",
        "vector": "A clock of [2,1,0] knows of 2 events at A, 1 at B, 0 at C.",
    }[CLOCK]
    lines = Timeline(Member.names, title=title, caption=caption)
    for e in cluster.events("tick", recent=10):
        is_own = Member.names[e.author] == e.node
        lines.mark(e.node, e.time, written(e.clock) or e.text, e.author, is_own)
    for e in cluster.events("deliver", recent=10):
        arrived = fates(cluster, e.node).arrived
        if (start := arrived.get((e.author, *e.deps), e.time)) < e.time:
            lines.span(e.node, start, e.time, "held", "grey", solid=False)
    for e in cluster.received("post", recent=10):
        lines.arrow(e.src, e.cause.time, e.dest, e.time, e.post["author"])
    return lines


@results
def summary(cluster: Cluster) -> list[object]:
    chats = [fates(cluster, name) for name in Member.names]
    early = set().union(*(chat.early for chat in chats))
    held = sum(len(node.held) for node in cluster.running(Member))
    figure = Figure(
        f"{len(early)} of {posts(cluster)}",
        "posts shown out of order",
        "bad" if early else None,
        note=f"{held} held back for an earlier post" if held else "",
    )
    if QUESTIONS and CLOCK != "lamport":  # So many vectors hide the arrows.
        return [figure, post_table(cluster, chats), chat_chart(cluster, chats)]
    return [figure, diagram(cluster)]


def screen(chat: list[dict]) -> Slots:
    """A chat, with a cross on each post that came before one of its causes."""
    size = 4 if CAUSAL else 3
    bubbles = chat[:-size]  # These have scrolled away, and are only counted.
    authors = [post["author"] for post in bubbles]
    shown = [authors.count(author) for author in range(3)]
    for post in chat[-size:]:
        if at_most(post["deps"], shown):
            bubbles.append(Tile(post["text"], post["author"]))
        else:
            bubbles.append(Tile(post["text"], "bad", sign="cross"))
        shown[post["author"]] += 1
    return Slots(bubbles, size=size, upright=True)


def hold_back_queue(node: NodeView) -> Tray:
    held = getattr(node, "held", [])
    return Tray([Chip(p["text"], p["author"], solid=False) for p in held])


@stage
def screens(cluster: Cluster) -> list[object]:
    nodes = cluster.all(Member)
    rows = [[screen(node.disk.get("chat", [])) for node in nodes]]
    headings = [f"{name}'s chat" for name in Member.names]
    if CAUSAL:
        counts = [written(node.disk.get("delivered")) for node in nodes]
        headings = ["", *headings]
        rows = [
            ["shown", *rows[0]],
            ["delivered", *counts],
            ["held", *map(hold_back_queue, nodes)],
        ]
    return [Table(headings, rows)]


@message_style
def style(cluster: Cluster, msg: Event) -> Style:
    if msg.type != "post":
        return Style(colour="grey")
    detail = "" if msg.clock is None else f"clock {written(msg.clock)}"
    if CAUSAL:
        detail = f"needs {written(msg.post['deps'])}"
    return Style(msg.post["text"], msg.post["author"], detail)


@narration
def story(cluster: Cluster, e: Event) -> str | None:
    match e.kind:
        case "deliver" if Member.names[e.author] == e.node:
            return f"{e.node} posts “{e.text}” to the group."
        case "deliver":
            author = Member.names[e.author]
            return f"{e.node} shows {author}'s “{e.text}” in its chat."
        case "tick":
            held = [(p["author"], p["deps"]) for p in cluster[e.node].held]
            if (e.author, e.deps) in held:
                return f"{e.node} holds “{e.text}” back for an earlier post."
    return None


# The exercise's checkers. Its tests set questions=0, so every post is either
# a command or an answer.


def posts_due(cluster: Cluster) -> list[tuple[float, str, str, bool]]:
    """When a node should post which text, and whether a fault excuses it."""
    due = [(c.time, c.node, c.text, False) for c in cluster.commands("post")]
    for e in cluster.events("deliver"):
        if e.text.endswith("?") and e.node == Member.names[(e.author + 1) % 3]:
            time = e.time + 2
            is_excused = time >= cluster.now or any(
                fault.node == e.node and e.time <= fault.time <= time
                for fault in cluster.faults()
            )
            due.append((time, e.node, ANSWERS.get(e.text, "Yes!"), is_excused))
    return sorted(due)


@checker
def keeps_posting(cluster: Cluster) -> None:
    """A node posts when it is told to, and answers a question after 2 s."""
    made = originals(cluster).values()
    for time, node, text, is_excused in posts_due(cluster):
        times = [e.time for e in made if e.text == text and e.node == node]
        if not is_excused and all(abs(at - time) > 0.001 for at in times):
            raise Violation(
                f"{node} should have posted “{text}” at {time:.1f} s, "
                "but did not.",
                at=time,
                node=node,
            )


@checker
def genuine_posts(cluster: Cluster) -> None:
    """A node delivers only posts that were written and have reached it."""
    due = [(node, text) for _, node, text, _ in posts_due(cluster)]
    stamps = {}
    for tick in cluster.events("tick"):
        stamps.setdefault((tick.node, tick.author, *tick.deps), tick)
    first = originals(cluster)
    for e in cluster.events("deliver"):
        author = first[e.id].node
        stamp = stamps.get((author, e.author, *e.deps))
        if e is first[e.id] and (author, e.text) not in due:
            why = "as a new post, which nobody had told it to write"
        elif stamp is None:
            why = "without stamping it with its clock"
        elif e.node != author and not cluster.happened_before(stamp, e):
            why = f"before any message could have brought it from {author}"
        else:
            if e is first[e.id]:
                due.remove((author, e.text))
            continue
        raise Violation(
            f"At {e.time:.1f} s, {e.node} delivered “{e.text}” {why}.",
            at=e.time,
            node=e.node,
        )


def difference(chat: object, deliveries: list[Event]) -> str | None:
    """Where a chat first differs from a node's deliveries."""
    shown = [post["text"] for post in chat] if isinstance(chat, list) else []
    delivered = [e.text for e in deliveries]
    for place, texts in enumerate(zip_longest(shown, delivered), 1):
        has, due = (f"“{text}”" if text else "nothing" for text in texts)
        if has != due:
            return f"{has} in position {place}, where it delivered {due}"
    return None


@checker(watches="chat")
def chats_kept(cluster: Cluster) -> None:
    """A node's chat lists exactly the posts that it has delivered."""
    for node in cluster.running(Member):
        deliveries = cluster.events("deliver", by=node.id)
        if not (why := difference(node.chat, deliveries)):
            continue
        # Look for the first change of the chat, or delivery, that split them.
        changes = cluster.changes("chat", by=node.id)
        cause = None
        for e in sorted(changes + deliveries, key=lambda event: event.time):
            chats = [[], *(new.value for new in changes if new.time <= e.time)]
            made = [post for post in deliveries if post.time <= e.time]
            if first := difference(chats[-1], made):
                cause, why = e, first
                break
        at = cause.time if cause else cluster.now
        text = f"At {at:.1f} s, {node.id}'s chat has {why}."
        raise Violation(text, node=node.id, cause=cause)


@checker
def repaired_in_time(cluster: Cluster, limit: float) -> None:
    """A post that a running node has delivered reaches the others in time."""
    up = running(cluster)
    first = originals(cluster)
    deliveries = [e for e in cluster.events("deliver") if e.node in up]
    arrivals = {(e.node, e.id): e.time for e in deliveries}
    for e in deliveries:
        deadline = max(e.time, cluster.last_fault) + limit
        for name in up:
            if arrivals.get((name, e.id), cluster.now) > deadline:
                post = first[e.id]
                raise Violation(
                    f"At {deadline:.1f} s, after {limit:g} s without faults, "
                    f"{name} still lacks “{e.text}”, which {post.node} posted "
                    f"at {post.time:.1f} s. It is in {e.node}'s chat.",
                    at=deadline,
                    node=name,
                )


@checker
def few_copies(cluster: Cluster, limit: float) -> None:
    """On average, few messages of any type carry a post."""
    texts = [post.text for post in originals(cluster).values()]
    sends = []
    for msg in cluster.sent():
        fields = str(vars(msg))
        sends += [(msg, text) for text in texts if text in fields]
    allowed = int(limit * len(texts))
    if len(sends) > allowed:
        msg, text = sends[allowed]
        raise Violation(
            f"A post was sent {len(sends) / len(texts):.1f} times on average. "
            f"The first copy over the limit was “{text}”, which {msg.src} "
            f"sent to {msg.dest} at {msg.time:.1f} s.",
            at=msg.time,
            node=msg.src,
        )
