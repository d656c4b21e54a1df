"""Three services fulfil orders through a broker, and undo those that fail.

It combines Richardson's transactional outbox with the sagas of Garcia-Molina
and Salem (1987), with these differences:

- His relay keeps a service's messages in order. Ours retries each on its own,
  and so does the broker, which lets a refund overtake its charge.
- Their saga runs in one database, whose log says which steps have committed.
  Orders cannot tell after a timeout, so Payments needs tombstones.
- Their compensations run in reverse order, whereas Orders cancels without
  waiting for the refund.
"""

from faultline import *

system(
    "Outbox and sagas",
    duration=24,
    latency=0.4,
    links="Orders-Broker Broker-Payments Broker-Stock",
)
OUTBOX = param(
    "outbox", "Outbox", True, help="Services keep unsent messages on disk."
)
DEDUPLICATE = param(
    "deduplicate", "Deduplicate", True, help="Services ignore repeats."
)
TOMBSTONES = param(
    "tombstones", "Tombstones", True, help="A refund blocks a later charge."
)
PACKING = param(
    "packing",
    "Packing time",
    1.0,
    between=(0.1, 10),
    unit="s",
    help="How long Stock takes to ship an order.",
)
scenario("Normal operation", "1s place Orders book", "8s place Orders book")
scenario("Two refusals", "1s place Orders lamp", "9s place Orders piano")
scenario(
    "A crash during a dual write",
    "0s latency 400-400ms",
    "1s place Orders book",
    "4100ms crash Orders",
    "5s restart Orders",
    outbox=False,
)
scenario(
    "A lost acknowledgement",
    "0s latency 400-400ms",
    "1s place Orders book",
    "2300ms cut Payments>Broker",
    "2900ms heal",
    deduplicate=False,
)
scenario(
    "A refund overtakes its charge",
    "0s latency 400-400ms",
    "1s place Orders book",
    "2s crash Payments",
    "6500ms restart Payments",
    tombstones=False,
)

PRICES = {"book": 10, "lamp": 95, "piano": 900}
SOLD_OUT = ["lamp"]
FUNDS = 100  # What is on the customer's card at first.
RETRY = 3  # Seconds before an unacknowledged message is sent again.
PATIENCE = 5  # Seconds for which Orders waits for a payment.
SUBSCRIBERS = {
    "charge": "Payments",
    "refund": "Payments",
    "ship": "Stock",
    "stop": "Stock",
    "charged": "Orders",
    "declined": "Orders",
    "shipped": "Orders",
    "refused": "Orders",
}


class Sender(Node):
    """A node with an outbox.

    A crash cannot split a handler, so everything that one handler writes to
    the disk stands for one transaction in the node's own database.
    """

    is_durable = OUTBOX
    delay = 0.6  # From the commit to the first attempt at sending.

    def on_start(self) -> None:
        self.memory: list[dict] = []
        for message in self.unsent():
            self.spawn(self.relay(message))

    def unsent(self) -> list[dict]:
        if self.is_durable:
            return self.disk.setdefault("outbox", [])
        return self.memory

    def publish(self, topic: str, order: int, item: str | None = None) -> None:
        """Adds a message to the outbox, within the caller's transaction."""
        message = {"topic": topic, "order": order, "item": item}
        self.unsent().append(message)
        self.spawn(self.relay(message))

    async def relay(self, message: dict) -> None:
        """Sends a message until it is acknowledged, and then deletes it."""
        topic, order, item = message["topic"], message["order"], message["item"]
        to = SUBSCRIBERS[topic] if self.id == "Broker" else "Broker"
        if self.delay:
            await self.sleep(self.delay)
        while True:
            try:
                await self.call(
                    to, topic, order=order, item=item, timeout=RETRY
                )
            except Timeout:
                continue
            self.unsent().remove(message)
            return

    def on_ack(self, msg: Message) -> None:
        """Ignores an acknowledgement that has missed its timeout."""


class Service(Sender):
    """Passes a message such as "charge" to the method handle_charge."""

    def on_message(self, msg: Message) -> None:
        key = f"{msg.type} {msg.order}"
        seen = self.disk.setdefault("seen", [])
        if key in seen:
            self.record("repeat", topic=msg.type, order=msg.order)
        else:
            if DEDUPLICATE:
                seen.append(key)
            getattr(self, f"handle_{msg.type}")(msg)
        self.reply(msg, "ack", order=msg.order)


@runs_on("Orders", at=[(0, 0)])
class Orders(Service):
    """The orchestrator: it decides each order's next step."""

    def on_start(self) -> None:
        super().on_start()
        for row in self.disk.setdefault("orders", []):
            if row["status"] == "placed":
                self.after(PATIENCE, self.give_up, row["order"])

    def row(self, order: int) -> dict:
        return self.disk["orders"][order - 1]

    @command("Order a book", example="Orders book")
    def place(self, item: str = "book") -> None:
        """Orders a book, a lamp (sold out) or a piano (too expensive)."""
        if item not in PRICES:
            self.log("The shop sells only a book, a lamp and a piano.")
            return
        order = len(self.disk["orders"]) + 1
        row = {"order": order, "item": item, "status": "placed"}
        self.disk["orders"].append(row)
        self.publish("charge", order, item)
        self.after(PATIENCE, self.give_up, order)

    def on_message(self, msg: Message) -> None:
        if msg.order > len(self.disk["orders"]):
            self.reply(msg, "ack", order=msg.order)  # Our disk was wiped.
        else:
            super().on_message(msg)

    def handle_charged(self, msg: Message) -> None:
        row = self.row(msg.order)
        if row["status"] == "placed":
            row["status"] = "paid"
            self.publish("ship", msg.order, row["item"])

    def handle_shipped(self, msg: Message) -> None:
        self.row(msg.order)["status"] = "shipped"

    def handle_declined(self, msg: Message) -> None:
        self.mark_cancelled(msg.order)

    def handle_refused(self, msg: Message) -> None:
        self.publish("refund", msg.order)
        self.mark_cancelled(msg.order)

    def give_up(self, order: int) -> None:
        """Silence does not mean that the charge failed, so refund it."""
        if self.row(order)["status"] == "placed":
            self.publish("refund", order)
            self.mark_cancelled(order)

    def mark_cancelled(self, order: int) -> None:
        if self.row(order)["status"] != "cancelled":
            self.row(order)["status"] = "cancelled"
            self.record("cancelled", order=order)

    @command("Cancel an order")
    def cancel(self, order: int = 1) -> None:
        """Asks to cancel an order, which the lesson's exercise implements."""
        self.log("This shop does not let its customers cancel yet.")

    def show(self) -> Look:
        latest = [
            Chip(row["status"], "grey") for row in self.disk["orders"][-1:]
        ]
        orders = Slots(latest, size=1, widest="cancelled")
        return service_look(self, side="left", orders=orders)


@runs_on("Broker", shape="box", at=[(0, 1)], fixed=True)
class Broker(Sender):
    """Delivers every message at least once, but in no particular order."""

    is_durable = True
    delay = 0

    def on_message(self, msg: Message) -> None:
        self.publish(msg.type, msg.order, msg.get("item"))
        self.reply(msg, "ack", order=msg.order)

    def show(self) -> Look:
        return Look(holds=tray(self), durable=True, timer=False, side="below")


@runs_on("Payments", at=[(1, 0)], fixed=True)
class Payments(Service):
    """Charges and refunds one card. A refund may arrive before its charge."""

    def on_start(self) -> None:
        super().on_start()
        self.disk.setdefault("charges", [])
        self.disk.setdefault("tombstones", [])

    def funds(self) -> int:
        return FUNDS - sum(charge["price"] for charge in self.disk["charges"])

    def handle_charge(self, msg: Message) -> None:
        order, price = msg.order, PRICES[msg.item]
        if order in self.disk["tombstones"]:
            self.record("blocked", order=order)
            self.publish("declined", order)
        elif price > self.funds():
            self.record("declined", order=order)
            self.publish("declined", order)
        else:
            self.disk["charges"].append({"order": order, "price": price})
            self.record("charged", order=order, price=price)
            self.publish("charged", order)

    def handle_refund(self, msg: Message) -> None:
        for charge in self.disk["charges"]:
            if charge["order"] == msg.order:
                self.disk["charges"].remove(charge)
                self.record("refunded", **charge)
                return
        self.record("nothing_to_refund", order=msg.order)
        if TOMBSTONES:
            self.disk["tombstones"].append(msg.order)

    def show(self) -> Look:
        return service_look(self, value=f"${self.funds()}")


@runs_on("Stock", at=[(1, 1)], fixed=True)
class Stock(Service):
    """Gives one final answer for each order: "shipped" or "refused"."""

    def on_start(self) -> None:
        super().on_start()
        self.disk.setdefault("answered", [])
        for order in self.disk.setdefault("packing", []):
            self.after(PACKING, self.answer, order, "shipped")

    def handle_ship(self, msg: Message) -> None:
        if msg.item in SOLD_OUT:
            self.answer(msg.order, "sold_out")
        elif msg.order not in self.disk["answered"] + self.disk["packing"]:
            self.disk["packing"].append(msg.order)
            self.record("packing", order=msg.order)
            self.after(PACKING, self.answer, msg.order, "shipped")

    def handle_stop(self, msg: Message) -> None:
        self.answer(msg.order, "stopped")

    def answer(self, order: int, outcome: str) -> None:
        if order in self.disk["packing"]:
            self.disk["packing"].remove(order)
        if order not in self.disk["answered"]:
            self.disk["answered"].append(order)
            self.record(outcome, order=order)
            self.publish(
                "shipped" if outcome == "shipped" else "refused", order
            )

    def show(self) -> Look:
        return service_look(self)


# Properties. They trust only what Payments and Stock have recorded.


class Accounts:
    """What has been ordered, paid and shipped, by each order's number."""

    def __init__(self) -> None:
        self.placed: dict[int, str] = {}
        self.charges: dict[int, Event] = {}  # Each order's first.
        self.paid: dict[int, int] = {}  # After any refund.
        self.shipped: dict[int, int] = {}  # How many times.
        self.spent = 0
        self.goods = 0  # The price of all that has shipped.
        self.unsettled: dict[int, Event] = {}
        self.charged_twice: list[int] = []
        self.unpaid: list[int] = []

    def place(self, item: str) -> None:
        order = len(self.placed) + 1
        self.placed[order] = item
        self.goods += PRICES[item] * self.shipped.get(order, 0)

    def pay(self, e: Event) -> None:
        if e.kind == "charged" and self.charges.setdefault(e.order, e) is not e:
            self.charged_twice.append(e.order)
        change = e.price if e.kind == "charged" else -e.price
        self.paid[e.order] = self.paid.get(e.order, 0) + change
        self.spent += change

    def ship(self, order: int) -> None:
        self.shipped[order] = self.shipped.get(order, 0) + 1
        if order in self.placed:
            self.goods += PRICES[self.placed[order]]

    def review(self, order: int) -> None:
        self.unsettled.pop(order, None)
        if self.paid.get(order) and order not in self.shipped:
            self.unsettled[order] = self.charges[order]
        elif order in self.shipped and not self.paid.get(order):
            self.unpaid.append(order)


@fold(Accounts)
def accounts(shop: Accounts, new: NewEvents) -> None:
    for e in new.commands("place"):
        if (item := getattr(e, "item", "book")) in PRICES:
            shop.place(item)
    events = new.events("charged", "refunded", by=Payments)
    events += new.events("shipped", by=Stock)
    for e in sorted(events, key=lambda event: event.index):
        if e.kind == "shipped":
            shop.ship(e.order)
        else:
            shop.pay(e)
        shop.review(e.order)


@invariant(survives="crash pause partition loss duplicate latency")
def charged_once(cluster: Cluster) -> None:
    """No order is charged twice."""
    orders = accounts(cluster).charged_twice
    assert not orders, f"Order {orders[0]} was charged twice."


def cancellations(cluster: Cluster, order: int) -> list[Event]:
    commands = cluster.commands("cancel")
    return [e for e in commands if getattr(e, "order", 1) == order]


def first_refund(cluster: Cluster, order: int) -> Event | None:
    """The cancellation that published a refund, or else the refund itself."""
    for e in cluster.sent("refund", by=Orders):
        if getattr(e, "order", 0) == order:
            for cancel in cancellations(cluster, order):
                if abs(cancel.time + Orders.delay - e.time) < 1e-6:
                    return cancel
            return e
    return None


def last_decision(cluster: Cluster, order: int) -> tuple[Event | None, str]:
    """When Orders last had to act on a cancellation, and a sentence."""
    asked = cancellations(cluster, order)
    if not asked:
        return None, ""
    text = f" The customer cancelled it at {asked[0].time:.1f} s"
    for e in cluster.received("refused", by=Orders):
        if getattr(e, "order", 0) == order:
            return e, f"{text}, and Stock's refusal arrived at {e.time:.1f} s."
    return asked[0], f"{text}."


@invariant(survives="crash pause partition loss duplicate latency")
def paid_for(cluster: Cluster) -> None:
    """An order that ships has been charged, and is never refunded."""
    for order in accounts(cluster).unpaid:
        text = f"Order {order} has shipped for free."
        if refund := first_refund(cluster, order):
            text += f" Orders issued a refund at {refund.time:.1f} s."
        raise Violation(text, cause=refund)


@eventually(
    within=12 + PACKING,
    survives="crash pause partition loss duplicate latency",
)
def settled(cluster: Cluster) -> None:
    """Every order that is charged is shipped or refunded."""
    waiting = accounts(cluster).unsettled.values()
    if not waiting:
        return
    # A busy shop always has a charge waiting, so the deadline starts afresh
    # at the moment when an older order ships.
    oldest, latest = min(waiting, key=lambda e: e.index), cluster.history[-1]
    has_shipped = (latest.node, latest.kind) == ("Stock", "shipped")
    if has_shipped and latest.order < oldest.order:
        return
    cause, cancellation = last_decision(cluster, oldest.order)
    raise Violation(
        f"Order {oldest.order} was charged at {oldest.time:.1f} s, but has "
        f"been neither shipped nor refunded.{cancellation}",
        cause=cause,
    )


@metric
def orders_shipped(cluster: Cluster) -> int:
    """Orders that Stock has shipped."""
    return cluster.count("shipped", by=Stock)


@metric
def overpaid(cluster: Cluster) -> int:
    """Dollars that the customer has paid beyond the price of what shipped."""
    shop = accounts(cluster)
    return shop.spent - shop.goods


@metric
def compensations(cluster: Cluster) -> int:
    """Steps that were undone: charges refunded and orders cancelled."""
    return cluster.count("refunded", "cancelled")


@metric
def repeats_ignored(cluster: Cluster) -> int:
    """Messages that a service recognised as duplicates."""
    return cluster.count("repeat")


# The exercise's checkers.


@checker
def cancelled_in_time(cluster: Cluster) -> None:
    """No order that the customer has cancelled is shipped."""
    asked = {e.order: e for e in cluster.commands("cancel")}
    for e in cluster.events("shipped", by=Stock):
        if e.order in asked:
            raise Violation(
                f"Order {e.order} shipped at {e.time:.1f} s, although the "
                f"customer had cancelled it at {asked[e.order].time:.1f} s.",
                at=e.time,
                cause=asked[e.order],
            )


@checker
def others_ship(cluster: Cluster) -> None:
    """Every book that the customer has not cancelled is shipped."""
    cancelled = [e.order for e in cluster.commands("cancel")]
    for order, item in accounts(cluster).placed.items():
        if item == "book" and order not in cancelled:
            assert order in accounts(cluster).shipped, (
                f"Nobody cancelled order {order}, but it has not shipped."
            )


# Pictures.

# What each recorded event shows: its service, a word, a colour and a sign.
OUTCOMES = {
    "cancelled": ("Orders", "cancelled", "purple", None),
    "charged": ("Payments", "charged", "green", "check"),
    "declined": ("Payments", "declined", "bad", "cross"),
    "refunded": ("Payments", "refunded", "purple", None),
    "nothing_to_refund": (
        "Payments",
        "tombstone" if TOMBSTONES else "no effect",
        "grey",
        None,
    ),
    "blocked": ("Payments", "blocked", "purple", None),
    "packing": ("Stock", "packing", "blue", None),
    "shipped": ("Stock", "shipped", "green", "check"),
    "sold_out": ("Stock", "sold out", "bad", "cross"),
    "stopped": ("Stock", "stopped", "purple", None),
}


def topic_colour(topic: str) -> str:
    if topic in ("charge", "ship"):
        return "blue"
    return "green" if topic in ("charged", "shipped") else "purple"


def tray(node: Sender) -> Tray:
    """A node's unsent messages, dashed if a crash would lose them."""
    chips = [
        Chip(one["topic"], topic_colour(one["topic"]), solid=node.is_durable)
        for one in node.unsent()
    ]
    return Tray(chips, size=2 if node.id == "Broker" else 1, widest="declined")


def service_look(node: Service, **parts: object) -> Look:
    parts["outbox" if OUTBOX else "memory"] = tray(node)
    return Look(durable=OUTBOX, timer=False, **parts)


@fold(dict)
def outcomes(by_order: dict[str, list[str]], new: NewEvents) -> None:
    for e in new.events(*OUTCOMES):
        by_order.setdefault(repr(e.order), []).append(e.kind)


def saga_row(cluster: Cluster, order: int, item: str) -> list[object]:
    tiles = {
        "Orders": Tile("placed", "green", sign="check"),
        "Payments": Tile(solid=False),
        "Stock": Tile(solid=False),
    }
    kinds = outcomes(cluster).get(repr(order), [])
    for kind in kinds:
        service, word, colour, sign = OUTCOMES[kind]
        if kind == "charged" and "nothing_to_refund" in kinds:
            colour, sign = "bad", "cross"  # Its refund has come and gone.
        tiles[service] = Tile(word, colour, sign=sign)
    if (total := accounts(cluster).paid.get(order, 0)) > PRICES[item]:
        tiles["Payments"] = Tile(f"${total}", "bad", sign="cross")
    return [item.capitalize(), *tiles.values()]


@stage
def sagas(cluster: Cluster) -> list[object]:
    items = accounts(cluster).placed
    latest = range(1, len(items) + 1)[-2:]
    rows = [saga_row(cluster, order, items[order]) for order in latest]
    blank = ["", *[Tile(solid=False)] * 3]
    headings = ["", "1. Order", "2. Charge", "3. Ship"]
    return [Table(headings, rows or [blank], title="Each order's steps")]


@stage
def legend(cluster: Cluster) -> list[object]:
    return [Legend({"do": "blue", "done": "green", "refuse or undo": "purple"})]


@message_style
def style(cluster: Cluster, msg: Event) -> Style:
    if msg.type == "ack":
        return Style("ack", "grey")
    return Style(msg.type, topic_colour(msg.type))


@fold(list)
def recent_orders(orders: list[Event], new: NewEvents) -> list[Event]:
    orders += new.commands("place")
    return [e for e in orders if e.time >= orders[-1].time - 10]


@results
def summary(cluster: Cluster) -> list[object]:
    shop = accounts(cluster)
    words = f"paid, for goods worth ${shop.goods}"
    lines = Timeline(
        ["Orders", "Broker", "Payments", "Stock"],
        title="What each service has committed",
        caption="Arrows are messages, without their acknowledgements.",
    )
    for m in cluster.received(*SUBSCRIBERS, last=24):
        lines.arrow(m.src, m.cause.time, m.dest, m.time, topic_colour(m.type))
    for e in recent_orders(cluster):
        lines.mark("Orders", e.time, "placed", "green")
    kinds = [kind for kind in OUTCOMES if kind != "packing"]
    for e in cluster.events(*kinds, recent=10):
        service, word, colour, _ = OUTCOMES[e.kind]
        lines.mark(service, e.time, word, colour)
    for e in cluster.events("repeat", recent=10):
        lines.mark(e.node, e.time, "ignored", "grey", solid=False)
    return [Figure(f"${shop.spent}", words), lines]


SENTENCES = {
    "cancelled": "Orders cancels order {order}.",
    "charged": "Payments charges ${price} for order {order}.",
    "declined": "Payments declines order {order}: the card cannot cover it.",
    "refunded": "Payments refunds ${price} for order {order}.",
    "nothing_to_refund": "Payments finds nothing to refund for order {order}.",
    "blocked": "A tombstone blocks the late charge for order {order}.",
    "shipped": "Stock ships order {order}.",
    "sold_out": "Stock refuses order {order}, because it is sold out.",
    "stopped": "Stock stops order {order} before it ships.",
    "repeat": "{node} ignores a repeat of “{topic}” for order {order}.",
}


@narration
def story(cluster: Cluster, e: Event) -> str | None:
    if e.kind == "place" and (item := getattr(e, "item", "book")) in PRICES:
        return f"The customer orders a {item} for ${PRICES[item]}."
    return SENTENCES[e.kind].format(**vars(e)) if e.kind in SENTENCES else None
