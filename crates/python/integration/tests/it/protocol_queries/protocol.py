"""Compares folds, queries and a register's history with plain rescans."""

import random

from faultline import *

system("Queries", duration=12, latency=0.3)


@runs_on("A B")
class Talker(Node):
    def on_start(self) -> None:
        self.every(0.7, self.talk)

    def talk(self) -> None:
        self.record(random.choice(["heads", "tails"]))
        self.broadcast("hello")

    def on_hello(self, msg: Message) -> None:
        pass


@fold(list)
def tosses(seen: list[Event], new: NewEvents, name: str) -> None:
    seen += new.events("heads", "tails", by=name)


@fold(int)
def total(_: int, new: NewEvents) -> int:
    return sum(len(tosses(new.cluster, name)) for name in Talker.names)


@fold(list)
def fragile(seen: list[Event], new: NewEvents) -> None:
    seen += new.sent("hello")
    if len(seen) == 3:
        raise ValueError


@metric
def folded(cluster: Cluster) -> int:
    """Reads only a fold of folds, so it is stale unless they track changes."""
    return total(cluster)


@metric
def compared(cluster: Cluster) -> int:
    """The tosses so far, once every way of asking for them has agreed."""
    every = [e for e in cluster.history if e.kind in ("heads", "tails")]
    own = [e for e in every if e.node == "A"]
    cluster.events("heads", "tails", by="A").clear()  # It is only a copy.
    assert cluster.events("heads", "tails", by="A") == own
    assert tosses(cluster, "A") == own
    assert cluster.count("heads", "tails", by=Talker) == len(every)
    assert cluster.events("tails", "heads", last=3) == every[-3:]
    assert cluster.events(last=0) == []
    recent = [e for e in every if e.time >= every[-1].time - 2]
    assert cluster.events("heads", "tails", recent=2) == recent
    try:
        assert fragile(cluster) == cluster.sent("hello")
    except ValueError:
        assert len(cluster.sent("hello")) == 3
    return len(every)


def is_violated(rng: random.Random) -> bool:
    """Checks a random history both ways after each answer."""
    history, values, waiting = RegisterHistory(), [None], {}
    for time in range(1, 20):
        if waiting and rng.random() < 0.5:
            name = rng.choice(list(waiting))
            value = waiting.pop(name) or rng.choice(values[-3:])
            history.end(name, time, value)
            bad = check_linearizable(history.operations)
            assert history.unexplained is bad, history.operations
            if bad:
                return True
        elif rng.random() < 0.5:
            waiting[time] = None
            history.begin(time, "read", time)
        else:
            waiting[time] = rng.randint(1, 6)
            values.append(waiting[time])
            history.begin(time, "write", time, waiting[time])
    return False


@metric
def violations(cluster: Cluster) -> int:
    """How many of 100 random histories are not linearizable."""
    cluster.faults()  # So that it runs only once.
    return sum(is_violated(random.Random(seed)) for seed in range(100))
