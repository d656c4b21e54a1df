"""A reader fills a cache from a database while a writer changes the price.

It follows Nishtala and others (2013, sections 3.2.1 and 4.1), with one key,
one cache and one database, and with these differences:

- Misses share the current lease. Facebook's cache grants one for a key every
  10 s at most, and tells other readers to wait.
- DB sends its own deletes. At Facebook, a daemon finds them in the commit log.
- Either Writer or DB deletes. Facebook does both, so that a request can read
  what it has just written.
"""

from faultline import *

system(
    "Cache invalidation",
    duration=20,
    latency=0.4,
    links="Reader-Cache Reader-DB Writer-Cache Writer-DB",
)
LEASES = param("leases", "Leases", True, help="A fill needs a valid lease.")
DELETES = param(
    "deletes",
    "Deletes",
    "database",
    choices={
        "before": "Before the update",
        "after": "After the update",
        "database": "Retried by DB",
    },
    help="Writer sends each delete once, or DB until it is acknowledged.",
)
TTL = param("ttl", "Time to live", 0.0, (0, 20), unit="s", help="0 is never.")
AUTO = param("auto", "Busy clients", True, help="They act unprompted.")

scenario("Normal operation")
scenario(
    "A late fill sticks",
    "1500ms pause Reader",
    "4s resume Reader",
    leases=False,
)
scenario("A lease stops a late fill", "1500ms pause Reader", "4s resume Reader")
scenario("A delete is lost", "1s cut Writer>Cache", "4s heal", deletes="after")
scenario("A lost delete is retried", "1s cut DB>Cache", "5s heal")
scenario(
    "A stale entry expires", "1s cut Writer>Cache", deletes="after", ttl=4.0
)

# The price only rises, so it doubles as a version number.
FIRST_PRICE = 10
RISE = 2
RETRY_INTERVAL = 1.5
PATIENCE = 10  # How many seconds a client waits for a reply.


@runs_on("Reader", shape="client", at=[(0, 0)])
class Reader(Node):
    """A web server that shows the price."""

    def on_start(self) -> None:
        self.price = None
        if AUTO:
            self.after(0.1, self.read)
            self.every(3, self.read)

    @command("Read the price", example="Reader")
    async def read(self) -> None:
        """Asks the cache, and fills it from the database after a miss."""
        try:
            reply = await self.call("Cache", "get", timeout=PATIENCE)
            if reply.type == "miss":
                lease = reply.lease
                reply = await self.call("DB", "read", timeout=PATIENCE)
                self.send("Cache", "fill", price=reply.price, lease=lease)
            self.price = reply.price
        except Timeout:
            pass  # The next read starts afresh.

    def show(self) -> Look:
        return price_tag(self.price)


@runs_on("Cache", shape="box", at=[(0.67, 0)])
class Cache(Node):
    """Holds one entry in memory, and never asks the database itself."""

    def on_start(self) -> None:
        self.expiry = None
        self.store(None)

    def on_get(self, msg: Message) -> None:
        if self.price is not None:
            self.reply(msg, "hit", price=self.price)
            return
        if LEASES and self.lease is None:
            # A number must never be used again, even after a restart.
            self.lease = self.disk["leases"] = self.disk.get("leases", 0) + 1
        self.reply(msg, "miss", lease=self.lease)

    def on_fill(self, msg: Message) -> None:
        """Stores a price, unless a delete has arrived since the miss."""
        if LEASES and msg.lease != self.lease:
            self.record("refuse", price=msg.price, lease=msg.lease)
        else:
            self.store(msg.price)

    def on_delete(self, msg: Message) -> None:
        """Empties the entry, which also revokes the lease."""
        self.store(None)
        if DELETES != "after":  # Nobody waits for Writer's final message.
            self.reply(msg, price=msg.price)

    def store(self, price: int | None) -> None:
        """Replaces or empties the entry. Either ends the current lease."""
        self.price = price
        self.lease = None
        self.record("store", price=price)
        if self.expiry:
            self.expiry.cancel()
        if TTL and price is not None:
            self.expiry = self.after(TTL, self.store, None)

    def show(self) -> Look:
        lease = f"lease {self.lease}" if self.lease else "no lease"
        return price_tag(self.price, lease if LEASES else "", timer=True)


@runs_on("DB", shape="storage", at=[(0.33, 1)])
class Database(Node):
    """Keeps the true price on its disk."""

    def on_start(self) -> None:
        if "price" not in self.disk:
            self.store(FIRST_PRICE)
        # The latest price whose delete the cache has acknowledged.
        self.disk.setdefault("announced", FIRST_PRICE)
        self.retry = self.after(0, self.invalidate)

    def on_read(self, msg: Message) -> None:
        self.reply(msg, price=self.disk["price"])

    def on_update(self, msg: Message) -> None:
        if msg.price > self.disk["price"]:
            self.store(msg.price)
        self.reply(msg)
        self.invalidate()

    def store(self, price: int) -> None:
        self.disk["price"] = price
        self.record("store", price=price)

    def invalidate(self) -> None:
        """Repeats the delete until the cache has acknowledged it."""
        if self.owes_delete():
            self.send("Cache", "delete", price=self.disk["price"])
            self.retry.restart(RETRY_INTERVAL)

    def on_delete_ok(self, msg: Message) -> None:
        self.disk["announced"] = max(self.disk["announced"], msg.price)

    def owes_delete(self) -> bool:
        is_announced = self.disk["announced"] == self.disk["price"]
        return DELETES == "database" and not is_announced

    def show(self) -> Look:
        owes = self.owes_delete()
        role = "owes a delete" if owes else ""
        return price_tag(self.disk["price"], role, timer=owes, durable=True)


@runs_on("Writer", shape="client", at=[(1, 1)])
class Writer(Node):
    """Changes the price, and sends the delete unless DB does."""

    def on_start(self) -> None:
        self.confirmed = None
        if AUTO:
            self.after(1.5, self.write)
            self.after(10.5, self.write)

    @command("Raise the price", example="Writer")
    async def write(self) -> None:
        """Raises the price in the database."""
        price = self.disk["price"] = self.disk.get("price", FIRST_PRICE) + RISE
        try:
            if DELETES == "before":
                await self.call(
                    "Cache", "delete", price=price, timeout=PATIENCE
                )
            await self.call("DB", "update", price=price, timeout=PATIENCE)
            self.confirmed = price
        except Timeout:
            pass  # The update may still have happened, so delete anyway.
        if DELETES == "after":
            self.send("Cache", "delete", price=price)

    def show(self) -> Look:
        return price_tag(self.confirmed)


# Properties and metrics.


@fold(list)
def deleted_prices(prices: list[int], new: NewEvents) -> None:
    """The updates whose delete has reached the cache."""
    for delete in new.received("delete"):
        if delete.price not in prices:
            prices.append(delete.price)


@invariant(survives="crash pause partition latency loss duplicate")
def no_stale_set(cluster: Cluster) -> None:
    """After an update's delete, the cache never holds an older price."""
    cached = cached_price(cluster)
    for price in deleted_prices(cluster):
        assert not cached or cached >= price, (
            f"Cache stored ${cached} after the delete for ${price}."
        )


@eventually(within=6, survives="crash pause partition loss duplicate")
def staleness_ends(cluster: Cluster) -> None:
    """An old price does not stay in the cache."""
    cached, true = cached_price(cluster), cluster["DB"].disk.get("price")
    assert cached in (0, true), f"Cache still has ${cached}, not ${true}."


@metric
@fold(int)
def stale_hits(count: int, new: NewEvents) -> int:
    """Hits that returned an older price than the database had by then."""
    updates = new.cluster.events("store", by=Database)
    return count + sum(
        any(e.index < hit.index and e.price > hit.price for e in updates)
        for hit in new.sent("hit")
    )


@metric
def cached_price(cluster: Cluster) -> int:
    """The price in the cache, or 0 if there is none."""
    return getattr(cluster["Cache"], "price", None) or 0


@metric
def refused_fills(cluster: Cluster) -> int:
    """Fills that arrived without a valid lease."""
    return cluster.count("refuse")


# Pictures and narration.

READER_STEPS = ["read", "fill"]
WRITER_STEPS = ["update", "delete"]
if DELETES == "before":
    WRITER_STEPS.reverse()


def colour_of(price: int) -> str:
    return ("blue", "green", "purple")[(price - FIRST_PRICE) // RISE % 3]


def price_tag(
    price: int | None,
    role: str = "",
    timer: bool = False,
    durable: bool = False,
) -> Look:
    return Look(
        role,
        value=f"${price}" if price else "–",
        colour=colour_of(price) if price else None,
        filled=price is not None,
        timer=timer,
        durable=durable,
    )


@message_style
def style(cluster: Cluster, msg: Event) -> Style:
    lease = f"lease {msg.lease}" if getattr(msg, "lease", None) else ""
    match msg.type:
        case "hit" | "fill" | "update":
            label = f"{msg.type} ${msg.price}"
            return Style(label, colour_of(msg.price), detail=lease)
        case "read_ok":
            return Style(f"${msg.price}", colour_of(msg.price))
        case "delete":
            return Style("delete", colour_of(msg.price))
        case "update_ok" | "delete_ok":
            return Style("ok", "grey")
    return Style(msg.type, "grey", detail=lease)


@stage
def two_copies(cluster: Cluster) -> list[object]:
    """Both copies over time, and the news that travels between them."""
    lines = Timeline(["Cache", "DB"], 8, title="The two copies over time")
    draw_prices(cluster, lines)
    draw_fills(cluster, lines)
    draw_deletes(cluster, lines)
    return [lines]


def draw_prices(cluster: Cluster, lines: Timeline) -> None:
    for node, kinds in ("Cache", ["store", "crash"]), ("DB", ["store"]):
        changes = cluster.events(*kinds, by=node, last=30)
        for e, end in zip(changes, [*changes[1:], None], strict=False):
            if price := getattr(e, "price", None):
                until = end and end.time
                lines.span(node, e.time, until, f"${price}", colour_of(price))


def draw_news(lines: Timeline, start: Event, end: Event, text: str) -> None:
    """An arrow that starts when its news left the database."""
    colour = colour_of(end.price)
    lines.arrow("DB", start.time, "Cache", end.time, colour, text=text)


@fold(dict)
def answers(sends: dict[int, Event], new: NewEvents) -> None:
    """The sending of each of DB's answers, by the index of its arrival."""
    for e in new.received("read_ok"):
        sends[e.index] = e.cause


def draw_fills(cluster: Cluster, lines: Timeline) -> None:
    for fill in cluster.received("fill", recent=8):
        # Reader sends a fill in the event after DB's answer arrives.
        if answer := answers(cluster).get(fill.cause.index - 1):
            draw_news(lines, answer, fill, "fill")
    for e in cluster.events("refuse", recent=8):
        lines.mark("Cache", e.time, "refused", "bad", solid=False)


class Evictions:
    def __init__(self) -> None:
        self.cached: int | None = None
        # What the cache held as each delete arrived.
        self.prices: dict[Event, int | None] = {}


@fold(Evictions)
def evictions(known: Evictions, new: NewEvents) -> None:
    events = new.events("store", by=Cache) + new.received("delete")
    for e in sorted(events, key=lambda event: event.index):
        if e.kind == "store":
            known.cached = e.price
        else:
            known.prices[e] = known.cached


def draw_deletes(cluster: Cluster, lines: Timeline) -> None:
    updates = {e.price: e for e in cluster.events("store", by=Database)[::-1]}
    for delete in cluster.received("delete", recent=8):
        start = (
            delete.cause if delete.src == "DB" else updates.get(delete.price)
        )
        held = evictions(cluster).prices[delete]
        if start and start.index < delete.index:
            draw_news(lines, start, delete, "delete" if held else "")
        if not held:
            lines.mark("Cache", delete.time, "delete", colour_of(delete.price))


def interleavings(one: list[str], other: list[str]) -> list[list[str]]:
    """Every way to merge two lists of steps that keeps each in its order."""
    if not one or not other:
        return [one + other]
    return [
        *([one[0], *rest] for rest in interleavings(one[1:], other)),
        *([other[0], *rest] for rest in interleavings(one, other[1:])),
    ]


def outcome(order: list[str]) -> str:
    """What these steps leave in the cache, if a miss just precedes the read."""
    read, fill, update, delete = map(
        order.index, ["read", "fill", "update", "delete"]
    )
    if fill < delete or (LEASES and read < delete):
        return "empty"
    return "stale" if read < update else "fresh"


@fold(list)
def first_race(steps: list[str], new: NewEvents) -> None:
    """The order in which the four steps first arrived."""
    for e in new.received(*READER_STEPS, *WRITER_STEPS):
        if e.type not in steps:
            steps.append(e.type)


@results
def orders(cluster: Cluster) -> list[object]:
    rows, stale = [], 0
    for order in interleavings(READER_STEPS, WRITER_STEPS):
        steps = [
            Chip(step, "blue" if step in READER_STEPS else "green")
            for step in order
        ]
        left = outcome(order)
        stale += left == "stale"
        label = f"{left} ←" if order == first_race(cluster) else left
        rows.append([steps, Text(label, "bad" if left == "stale" else None)])
    caption = "Assumes that no message is lost. ← marks this run."
    if TTL:
        caption = f"Stale for {TTL:g} s at most. {caption}"
    return [
        Figure(
            f"{stale} of {len(rows)}",
            "orders of events end stale",
            "bad" if stale else None,
            note=f"Stale hits in this run: {stale_hits(cluster)}",
        ),
        Table(["Order of arrival", "Cache"], rows, caption=caption),
    ]


@narration
def story(cluster: Cluster, e: Event) -> str | None:
    match e.kind, getattr(e, "type", e.node):
        case "send", "miss" if LEASES:
            return f"Reader misses, and Cache gives it lease {e.lease}."
        case "send", "miss":
            return "Reader misses, and must ask the database."
        case "send", "hit" if e.price < cluster["DB"].disk["price"]:
            return f"Cache gives Reader the stale price of ${e.price}."
        case "send", "hit":
            return f"Cache gives Reader the current price of ${e.price}."
        case "receive", "delete":
            return f"Cache gets the delete for ${e.price}, and is now empty."
        case "store", "DB":
            return f"The price in the database is now ${e.price}."
        case "store", "Cache" if e.price:
            return f"Reader fills the cache with ${e.price}."
        case "refuse", _:
            return f"Cache refuses ${e.price}: lease {e.lease} has ended."
    return None
