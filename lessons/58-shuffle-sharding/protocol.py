"""Eight workers serve 28 customers, one of whom sends a poison request.

The layouts are those of MacCárthaigh's article in the Amazon Builders' Library.
We have exactly one customer for each pair, which the invariant relies on. With
more, some would share a pair, and poison would cut off about 1 in 28 of them.
Amazon's Infima library finds shards by hashing or searching, and spreads each
over availability zones. Our workers have no zones and unlimited capacity.
"""

from faultline import *

system("Shuffle sharding", duration=14, latency=0.25)
LAYOUT = param(
    "layout",
    "Layout",
    "shuffle",
    choices={
        "shared": "One shared pool",
        "fixed": "Four fixed pairs",
        "shuffle": "Shuffle sharding",
    },
    help="Which workers each customer may use.",
)
SPILL = param("spill", "Retry anywhere", False, help="Even outside the shard.")
TIMEOUT = param(
    "timeout", "Timeout", 0.8, (0.2, 3), unit="s", help="For each attempt."
)

scenario("Normal operation")
scenario("Poison in a shared pool", "1s poison Router 1", layout="shared")
scenario("Poison in a fixed pair", "1s poison Router 1", layout="fixed")
scenario("Poison in a shuffle shard", "1s poison Router 1")
scenario("Two poisonous customers", "1s poison Router 1", "3s poison Router 23")
scenario("Retries leave the shard", "1s poison Router 1", spill=True)

WORKERS = "ABCDEFGH"
PAIRS = [one + other for one in WORKERS for other in WORKERS if one < other]
FIXED_PAIRS = ["AB", "CD", "EF", "GH"]
CUSTOMERS = range(1, len(PAIRS) + 1)
CUSTOMERS_PER_FIXED_PAIR = len(CUSTOMERS) // len(FIXED_PAIRS)


def shard_of(customer: int) -> str:
    """The workers that serve a customer, one letter each."""
    if LAYOUT == "shuffle":
        return PAIRS[customer - 1]
    if LAYOUT == "fixed":
        return FIXED_PAIRS[(customer - 1) // CUSTOMERS_PER_FIXED_PAIR]
    return WORKERS


def route_of(customer: int) -> str:
    """The workers to try, in order. The first varies, to spread the load."""
    shard = shard_of(customer)
    first = (customer - 1) % len(shard)
    route = shard[first:] + shard[:first]
    if SPILL:
        route += "".join(worker for worker in WORKERS if worker not in shard)
    return route


@runs_on("Router", shape="box", at=[(0.5, 0)], reliable=True)
class Router(Node):
    """Passes requests on to workers. It also plays the customers' part."""

    def on_start(self) -> None:
        self.turn = 0
        self.every(1, self.next_customer)

    async def next_customer(self) -> None:
        # A stride of 11 reaches every customer, and keeps changing shard.
        self.turn = (self.turn + 11) % len(CUSTOMERS)
        await self.forward(CUSTOMERS[self.turn])

    async def forward(self, customer: int, poison: bool = False) -> None:
        """Tries each of the customer's workers until one answers."""
        request = {"customer": customer, "poison": poison}
        for worker in route_of(customer):
            try:
                await self.call(worker, "request", timeout=TIMEOUT, **request)
            except Timeout:
                continue
            self.record("served", customer=customer, worker=worker)
            return
        self.record("failed", customer=customer)

    @command("Send a poison request", example="Router 1")
    async def poison(self, customer: int) -> None:
        """Makes a customer send a request that crashes whoever handles it."""
        if customer in CUSTOMERS:
            await self.forward(customer, poison=True)
        else:
            self.log(f"The customers are numbered from 1 to {len(CUSTOMERS)}.")

    @command("Let every customer ask", example="Router")
    def rush(self) -> None:
        """Makes every customer send one ordinary request."""
        for customer in CUSTOMERS:
            self.spawn(self.forward(customer))

    def show(self) -> Look:
        return Look(timer=False)


@runs_on(
    "A B C D E F G H",
    at=[
        (0, 1),
        (0.143, 1),
        (0.286, 1),
        (0.429, 1),
        (0.571, 1),
        (0.714, 1),
        (0.857, 1),
        (1, 1),
    ],
    fixed=True,
)
class Worker(Node):
    def on_request(self, msg: Message) -> None:
        if msg.poison:  # Every worker runs the same code, with the same bug.
            self.record("poisoned", customer=msg.customer)
            self.crash()
        else:
            self.reply(msg)

    def show(self) -> Look:
        return Look(colour="blue")


# Properties and metrics.


def workers_down(cluster: Cluster) -> set[str]:
    latest = {e.node: e.kind for e in cluster.faults()}
    return {worker for worker in WORKERS if latest.get(worker) == "crash"}


def workers_left(down: set[str]) -> dict[int, int]:
    """How many workers each customer can still use."""
    return {one: len(set(route_of(one)) - down) for one in CUSTOMERS}


@invariant(survives="crash pause partition latency loss duplicate")
def poison_contained(cluster: Cluster) -> None:
    """One customer's poison never crashes all of another's workers."""
    crashed_by = {}
    for e in cluster.events("poisoned"):
        crashed_by.setdefault(e.customer, set()).add(e.node)
    for culprit, crashed in crashed_by.items():
        left = workers_left(crashed)
        victims = [one for one in CUSTOMERS if one != culprit and not left[one]]
        assert not victims, f"One customer has cut off {len(victims)} others."


@eventually(
    within=10 * TIMEOUT + 5,
    survives="crash pause partition loss",
    recurring=True,
)
def service_continues(cluster: Cluster) -> tuple[int, str]:
    """Requests keep being served."""
    return cluster.count("served"), "No worker is answering."


@metric
def cut_off(cluster: Cluster) -> int:
    """Customers whose workers are all down."""
    return list(workers_left(workers_down(cluster)).values()).count(0)


@metric
def on_last_worker(cluster: Cluster) -> int:
    """Customers who have exactly one worker left."""
    return list(workers_left(workers_down(cluster)).values()).count(1)


@fold(set)
def failed_customers(customers: set[int], new: NewEvents) -> None:
    customers.update(e.customer for e in new.events("failed"))


@metric
def customers_failed(cluster: Cluster) -> int:
    """Customers who have had a request fail on every attempt."""
    return len(failed_customers(cluster))


# Pictures and narration.


def name_of(customer: int) -> str:
    return shard_of(customer) if LAYOUT == "shuffle" else str(customer)


@message_style
def style(cluster: Cluster, msg: Event) -> Style:
    if getattr(msg, "poison", False):
        return Style("poison", "bad")
    if msg.type == "request" and msg.dest != route_of(msg.customer)[0]:
        return Style("retry", "orange")
    return Style("", "blue")


@stage
def customers(cluster: Cluster) -> list[object]:
    tiles = []
    for customer, left in workers_left(workers_down(cluster)).items():
        colour = {0: "bad", 1: "orange"}.get(left, "blue")
        label = customer if LAYOUT == "shared" else shard_of(customer)
        sign = None if left else "cross"
        tiles.append(Tile(label, colour, sign=sign, solid=left != 1))
    title = "Customers" if LAYOUT == "shared" else "Customers, by their workers"
    key = {"healthy": "blue", "on one worker": "orange", "cut off": "bad"}
    pairs = FIXED_PAIRS if LAYOUT == "fixed" else []
    shards = [Region("", list(pair)) for pair in pairs]
    return [*shards, Grid(tiles, columns=7, title=title, key=key)]


@results
def blast_radius(cluster: Cluster) -> list[object]:
    count, total = cut_off(cluster), len(CUSTOMERS)
    chart = Chart("Customers", length=14, faults=False)
    chart.line("Cut off", count, "bad", filled=True)
    chart.line("On one worker", on_last_worker(cluster), "grey")
    colour = "bad" if count else None
    return [Figure(f"{count} of {total}", "customers cut off", colour), chart]


@narration
def story(cluster: Cluster, e: Event) -> str | None:
    who = name_of(e.customer) if getattr(e, "customer", 0) in CUSTOMERS else ""
    match e.kind:
        case "poisoned":
            return f"Customer {who}'s request crashes worker {e.node}."
        case "served" if e.worker != route_of(e.customer)[0]:
            return f"Worker {e.worker} serves customer {who} on a retry."
        case "served":
            return f"Worker {e.worker} serves customer {who}."
        case "failed":
            return f"Customer {who} has no more workers to try."
    return None
