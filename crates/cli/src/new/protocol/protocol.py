"""Only the node with the token may work; it then passes the token on."""

from faultline import *

system("Token ring", duration=20, latency=0.4)
SIZE = param("size", "Nodes", 3, between=(2, 5))
HOLD = param("hold", "Hold time", 1.0, between=(0.1, 5), unit="s")
REGENERATE = param("regenerate", "Replace a missing token", False)
scenario("Normal operation")
scenario("A pause looks like a lost token", "1500ms pause B", regenerate=True)


@runs_on("A B C D E", count=SIZE)
class Member(Node):
    def on_start(self):
        self.has_token = False
        if self.id == "A" and not self.disk.get("started"):
            self.disk["started"] = True
            self.on_token(None)

    def on_token(self, msg):
        self.has_token = True
        self.record("turn")
        self.after(HOLD, self.pass_on)
        if REGENERATE and self.id == "A":
            if msg is not None:
                self.watchdog.cancel()
            self.watchdog = self.after(SIZE * (HOLD + 1), self.on_token, None)

    @command("Pass the token early", example="A")
    def pass_on(self):
        """Passes the token to the next node, if this one has it."""
        if self.has_token:
            self.has_token = False
            self.send(self.ids[(self.ids.index(self.id) + 1) % SIZE], "token")

    def show(self):
        role = "Working" if self.has_token else "Waiting"
        return Card(role, colour="blue", filled=self.has_token)


@metric
def turns(cluster):
    """How often a node has received the token."""
    return len(cluster.events("turn"))


@invariant(survives="crash pause loss")
def one_token(cluster):
    """No two nodes have the token."""
    holders = [node.id for node in cluster.running(Member) if node.has_token]
    assert len(holders) <= 1, f"{' and '.join(holders)} both have a token."


@results
def summary(cluster):
    return [Figure(turns(cluster), "turns so far")]


@eventually(within=HOLD + 5, survives="pause", recurring=True)
def keeps_moving(cluster: Cluster) -> tuple[int, str]:
    """The token keeps moving."""
    passes = cluster.sent("token")
    holder = passes[-1].dest if passes else "A"
    return len(passes), f"{holder} has not passed the token on."


@checker
def full_turns(cluster: Cluster) -> None:
    """Each node in turn receives the token, holds it and passes it on."""
    ring, arrivals = Member.names, [0]
    for turn, e in enumerate(cluster.sent("token")):
        what = f"{e.src} passed a token to {e.dest} at {e.time:.2f} s"
        expected = ring[turn % SIZE], ring[(turn + 1) % SIZE]
        if (e.src, e.dest) != expected or not arrivals:
            raise Violation(f"{what}, out of turn.", at=e.time)
        if e.time < arrivals[0] + HOLD - 0.001:
            raise Violation(f"{what}, before its turn was over.", at=e.time)
        arrivals = [r.time for r in cluster.received("token") if r.cause is e]
