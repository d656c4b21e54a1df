"""A social site: web servers in four regions, a cache and a database.

Every page needs one configuration value, of which each region caches many
copies. One message stands for a second's worth of requests, counted by region.
"""

from faultline import *

system(
    "Social site",
    duration=125,
    latency=0.1,
    speed=3,
    links="Users-Web Web-Cache Web-DB DB-Cache",
)
ON_ERROR = param(
    "on_error",
    "When a query fails",
    "delete",
    choices={"delete": "Delete the copy", "keep": "Leave the copy"},
)
REPAIRS = param("repairs", "Repairs a second", 25000, between=(4, 25000))
TRIAL = param("trial", "Trial in one region", 0.0, between=(0, 60), unit="s")
scenario("A quiet morning")
scenario("A change is rolled back", "15s publish DB 0", "25s revert DB")
scenario("A change is left in place", "15s publish DB 0")
sample_every(1)

REGIONS = range(4)
DEMAND = 5000  # pages a second, in each region
COPIES = 250  # cached copies of the value, in each region
OWN_QUERY = 0.02  # the share of pages that need the database anyway
THROUGHPUT = 1000  # queries a second, for each database server
PLACES = 1500  # in the queue, for each database server
TIMEOUT = 3  # seconds
BOOT = 3  # seconds that a database server takes to start
GOOD_VALUE = 20


def is_valid(feed_size: int) -> bool:
    return feed_size > 0


@runs_on("Users", shape="client", at=[(0, 0.5)], reliable=True)
class Visitors(Node):
    """Asks for pages at a steady rate, whatever becomes of them."""

    def on_start(self) -> None:
        self.pending = Pending(self)
        self.sent = self.served = self.failed = 0
        self.after(0.96, self.tick)

    def tick(self) -> None:
        self.after(1, self.tick)
        self.failed += sum(count for _, count in self.pending.expire())
        pages = [poisson(DEMAND) for _ in REGIONS]
        self.sent += sum(pages)
        ticket = self.pending.add(sum(pages), TIMEOUT + 1)
        self.send("Web", "visit", pages=pages, ticket=ticket)

    def on_pages(self, msg: Message) -> None:
        self.served += self.pending.answer(msg.ticket, msg.served)
        self.failed += self.pending.answer(msg.ticket, msg.failed)

    def show(self) -> Look:
        return Look(name="Visitors", crowd=True, timer=False, side="below")


@runs_on("Web", at=[(0.33, 0.5)])
class WebServers(Node):
    """Builds pages, and repairs a cached value that is missing or invalid."""

    def on_start(self) -> None:
        self.disk.setdefault("regions", len(REGIONS))
        self.invalid = self.queries = self.errors = 0
        self.after(4.1, self.report, 0, 0)

    async def on_visit(self, msg: Message) -> None:
        pages = [
            count if region < self.disk["regions"] else 0
            for region, count in enumerate(msg.pages)
        ]
        hits = await self.look_up(pages)
        allowed = REPAIRS // len(REGIONS)
        repairs = [min(pages[r] - hits[r], allowed) for r in REGIONS]
        own = binomial(sum(hits), OWN_QUERY)
        queries, served = sum(repairs) + own, sum(hits) - own
        self.respond(msg, served, sum(msg.pages) - queries)
        if queries:
            self.respond(msg, await self.query(repairs, own), queries)

    async def look_up(self, pages: list[int]) -> list[int]:
        """How many pages of each region find a valid value in the cache."""
        try:
            found = await self.call("Cache", "get", counts=pages)
        except Timeout:
            self.log("ERROR no response from Cache")
            return [0 for _ in REGIONS]
        return self.validate(found.counts, found.sizes)

    async def query(self, repairs: list[int], own: int) -> int:
        """Asks the database, and returns how many pages that completes."""
        count = sum(repairs) + own
        self.queries += count
        try:
            reply = await self.call("DB", "query", timeout=TIMEOUT, count=count)
            share, sizes = reply.answered / count, reply.sizes
        except Timeout:
            share, sizes = 0, [0 for _ in REGIONS]
        self.errors += round(count * (1 - share))
        sets = [binomial(asked, share) for asked in repairs]
        # The flaw: an error is taken to mean that the value is invalid.
        deletes = [
            repairs[r] - sets[r] if ON_ERROR == "delete" else 0 for r in REGIONS
        ]
        if any(repairs):
            self.send("Cache", "write", sets=sets, deletes=deletes, sizes=sizes)
        return sum(self.validate(sets, sizes)) + binomial(own, share)

    def validate(self, counts: list[int], sizes: list[int]) -> list[int]:
        valid = [counts[r] if is_valid(sizes[r]) else 0 for r in REGIONS]
        self.invalid += sum(counts) - sum(valid)
        return valid

    def respond(self, msg: Message, served: int, count: int) -> None:
        failed = count - served
        if count:
            ticket = msg.ticket
            self.reply(
                msg, "pages", ticket=ticket, served=served, failed=failed
            )

    @command("Open regions")
    def admit(self, regions: int) -> None:
        """Serves this many regions, from 0 to 4, and turns the rest away."""
        self.disk["regions"] = max(0, min(len(REGIONS), regions))
        self.log(f"{self.disk['regions']} of {len(REGIONS)} regions open")

    @command("Open one more region")
    def widen(self) -> None:
        """Lets the visitors of one more region in."""
        self.admit(self.disk["regions"] + 1)

    @command("Close one region")
    def narrow(self) -> None:
        """Turns the visitors of one more region away."""
        self.admit(self.disk["regions"] - 1)

    def report(self, invalid_before: int, errors_before: int) -> None:
        self.after(4, self.report, self.invalid, self.errors)
        if count := self.invalid - invalid_before:
            self.log(f"ERROR feed_size is out of range (×{count:,})")
        if count := self.errors - errors_before:
            self.log(f"ERROR query failed: database unavailable (×{count:,})")

    def show(self) -> Look:
        return Look(
            name="Web",
            value=f"{self.disk['regions']}/{len(REGIONS)}",
            caption="regions open",
            crowd=True,
            timer=False,
            side="above",
        )


@runs_on("Cache", shape="box", at=[(1, 0)])
class CacheServers(Node):
    """Holds each region's value, and the share of its copies that exist."""

    def on_start(self) -> None:
        is_warm = "has_run" not in self.disk
        self.disk["has_run"] = True
        self.present = [float(is_warm) for _ in REGIONS]
        self.sizes = [GOOD_VALUE for _ in REGIONS]
        self.gets = self.hits = self.sets = self.deletes = 0
        self.after(4.2, self.report, 0, 0, 0)

    def on_get(self, msg: Message) -> None:
        hits = [binomial(msg.counts[r], self.present[r]) for r in REGIONS]
        self.gets += sum(msg.counts)
        self.hits += sum(hits)
        self.reply(msg, counts=hits, sizes=self.sizes)

    def on_write(self, msg: Message) -> None:
        for region in REGIONS:
            sets, deletes = msg.sets[region], msg.deletes[region]
            share = self.present[region]
            reach = min(1, (sets + deletes) / COPIES)
            if deletes:
                # They arrive intermingled, and the last to reach a copy wins.
                share += reach * (sets / (sets + deletes) - share)
            else:
                share += reach
            self.present[region] = min(1.0, share)
            if sets:
                self.sizes[region] = msg.sizes[region]
            self.sets += sets
            self.deletes += deletes

    def on_push(self, msg: Message) -> None:
        for region in range(msg.regions):
            self.present[region], self.sizes[region] = 1.0, msg.size
        self.log(f"feed_size = {msg.size} stored in {msg.regions} of 4 regions")

    @command("Flush the cache", example="Cache")
    def flush(self) -> None:
        """Discards every cached copy."""
        self.present = [0.0 for _ in REGIONS]
        self.log("WARN flushed")

    def report(self, gets: int, sets: int, deletes: int) -> None:
        self.after(4, self.report, self.gets, self.sets, self.deletes)
        self.log(
            f"from Web in 4 s: {self.gets - gets:,} GET, "
            f"{self.sets - sets:,} SET, {self.deletes - deletes:,} DEL"
        )

    def show(self) -> Look:
        chips = [
            Chip(region, "blue" if share > 0.9 else "bad", share > 0.9)
            for region, share in enumerate(self.present, 1)
        ]
        return Look(
            value=f"{sum(self.present) / len(self.present):.0%}",
            regions=Slots(chips, size=4),
            timer=False,
            side="above",
        )


@runs_on("DB", shape="storage", at=[(1, 1)])
class Databases(Node):
    """Keeps the lasting copy of the value, and refuses what it cannot queue."""

    def on_start(self) -> None:
        self.disk.setdefault("sizes", [GOOD_VALUE for _ in REGIONS])
        self.queue = WorkQueue(self, self.answer, THROUGHPUT, PLACES, step=0.25)
        self.run_on(self.disk.get("servers", 2))
        self.ready_at = self.now
        self.rollout: Timer | None = None
        self.after(4.15, self.report, 0, 0)

    def on_query(self, msg: Message) -> None:
        progress = {"taken": 0, "done": 0}
        if self.now >= self.ready_at:
            progress["taken"] = self.queue.add((msg, progress), msg.count)
        if not progress["taken"]:
            self.answer((msg, progress), 0)

    def answer(self, job: tuple[Message, dict[str, int]], count: int) -> None:
        """One reply reports on a whole batch, including what was refused."""
        msg, progress = job
        progress["done"] += count
        if progress["done"] == progress["taken"]:
            self.reply(msg, answered=progress["done"], sizes=self.disk["sizes"])

    @command("Change the value", example="DB 0")
    def publish(self, size: int) -> None:
        """Sets feed_size, first in one region if there is a trial."""
        self.store(size, 1 if TRIAL else len(REGIONS))
        if TRIAL:
            self.rollout = self.after(TRIAL, self.store, size, len(REGIONS))

    @command("Roll the value back")
    def revert(self) -> None:
        """Restores the original feed_size everywhere at once."""
        self.store(GOOD_VALUE, len(REGIONS))

    def store(self, size: int, regions: int) -> None:
        if self.rollout:
            self.rollout.cancel()
        self.disk["sizes"] = [size] * regions + self.disk["sizes"][regions:]
        self.send("Cache", "push", size=size, regions=regions)
        self.log(f"configuration changed: feed_size = {size}")

    @command("Add the spare servers")
    def grow(self) -> None:
        """Brings the database up to four servers."""
        self.after(BOOT, self.run_on, 4)

    def run_on(self, servers: int) -> None:
        self.disk["servers"] = servers
        self.queue.resize(servers * THROUGHPUT, servers * PLACES)
        self.log(f"{servers} servers are up")

    @command("Restart the database")
    def bounce(self) -> None:
        """Empties the queue, and refuses queries while the servers start."""
        self.queue.clear()
        self.ready_at = self.now + BOOT
        self.log("WARN restarting")

    def report(self, served: int, dropped: int) -> None:
        self.after(4, self.report, self.queue.served, self.queue.dropped)
        text = f"{self.queue.served - served:,} queries answered in 4 s"
        if refused := self.queue.dropped - dropped:
            text = f"WARN {text}, {refused:,} refused"
        self.log(text)

    def show(self) -> Look:
        wait = f"{self.queue.wait:.1f} s wait"
        dots = {"orange": self.queue.length}
        return Look(
            name="Database",
            value=f"×{self.disk['servers']}",
            caption="servers",
            queue=Tray(dots, size=6, each=250, text=wait),
            timer=False,
            side="below",
        )


def total(cluster: Cluster, cls: type[Node], name: str) -> int:
    return sum(getattr(node, name) for node in cluster.running(cls))


@metric
def requests(cluster: Cluster) -> int:
    """Pages that visitors have asked for (a crash resets a node's count)."""
    return total(cluster, Visitors, "sent")


@metric
def served(cluster: Cluster) -> int:
    """Pages that loaded (a crash resets a node's count)."""
    return total(cluster, Visitors, "served")


@metric
def failed(cluster: Cluster) -> int:
    """Pages that failed, or whose visitors were turned away (a crash resets a
    node's count)."""
    return total(cluster, Visitors, "failed")


@metric
def invalid_reads(cluster: Cluster) -> int:
    """Invalid values that web servers have read (a crash resets a node's
    count)."""
    return total(cluster, WebServers, "invalid")


@metric
def queries(cluster: Cluster) -> int:
    """Queries sent to the database (a crash resets a node's count)."""
    return total(cluster, WebServers, "queries")


@metric
def query_errors(cluster: Cluster) -> int:
    """Queries that were refused or timed out (a crash resets a node's
    count)."""
    return total(cluster, WebServers, "errors")


@metric
def answers(cluster: Cluster) -> int:
    """Queries that the database has answered (a crash resets a node's
    count)."""
    return sum(node.queue["served"] for node in cluster.running(Databases))


@metric
def capacity(cluster: Cluster) -> int:
    """Queries that the database can answer in a second."""
    return sum(node.queue["rate"] for node in cluster.running(Databases))


@metric(unit="%")
def cached(cluster: Cluster) -> int:
    """The share of the value's copies that are in the cache."""
    shares = sum(sum(node.present) for node in cluster.running(CacheServers))
    return round(100 * shares / len(REGIONS))


@metric
def feed_size(cluster: Cluster) -> int:
    """The stored value for the last region that a change reaches."""
    return cluster["DB"].disk.get("sizes", [GOOD_VALUE])[-1]


COLOURS = {"pages": "grey", "cache": "blue", "queries": "orange"}


@stage
def legend(cluster: Cluster) -> list[object]:
    return [Legend(COLOURS, note="A dot is 250 queries.")]


@message_style
def style(cluster: Cluster, msg: Event) -> Style:
    ends = msg.src, msg.dest
    if "Users" in ends:
        return Style("", COLOURS["pages"])
    return Style("", COLOURS["cache" if "Cache" in ends else "queries"])


@results
def dashboard(cluster: Cluster) -> list[object]:
    chart = Chart("Pages and queries", unit="per second", length=60)
    chart.rate("Queries", queries(cluster), "orange", filled=True)
    chart.rate("Pages loaded", served(cluster), "blue")
    chart.limit("Database capacity", capacity(cluster))
    return [Figure(f"{cached(cluster)}%", "of the copies are cached"), chart]


@narration
def story(cluster: Cluster, event: Event) -> str | None:
    """The nodes' logs tell the rest."""
    if event.kind == "publish":
        return f"An engineer sets feed_size to {event.size}."
    if event.kind == "revert":
        return "An engineer rolls feed_size back."
    return None
