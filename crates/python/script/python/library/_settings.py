"""Checks the calls of `network()` and `zone()`.

`hosted/settings.rs` is the other side.
"""

TYPE_CHECKING = False
if TYPE_CHECKING:
    type Zone = tuple[str, float | None, dict[str, float]]


def encode(
    nodes: list[str],
    fifo: object = False,
    jitter: object = 0.5,
    zones: dict[str, Zone] | None = None,
    interval: float | None = None,
) -> list[object]:
    if not (isinstance(jitter, (int, float)) and 0 <= jitter <= 1):
        raise ValueError(f"network() takes a jitter of 0 to 1, not {jitter!r}")
    return [_fifo(fifo, nodes), jitter, *_zones(zones or {}, nodes), interval]


def _fifo(fifo: object, nodes: list[str]) -> object:
    if isinstance(fifo, bool):
        return fifo
    if not isinstance(fifo, str):
        raise TypeError('network() takes fifo=True or pairs, as in "A-B B-C"')
    pairs = [pair.split("-") for pair in fifo.split()]
    for pair in pairs:
        if len(pair) != 2 or not all(name in nodes for name in pair):
            raise ValueError(
                f"fifo: {'-'.join(pair)!r} is not a pair of nodes, such as A-B"
            )
    return pairs


def _zones(zones: dict[str, Zone], nodes: list[str]) -> list[object]:
    """Each zone's nodes, and the latencies between pairs of zones."""
    homes: dict[str, str] = {}
    members, latencies = [], []
    for name, (names, inside, to) in zones.items():
        given = (name, str), (names, str), (to, dict)
        if not all(isinstance(value, kind) for value, kind in given):
            raise TypeError('write zone("West", "A B", to={"East": 0.06})')
        for node in names.split():
            if node not in nodes:
                raise ValueError(f"zone {name}: there is no node {node!r}")
            if homes.setdefault(node, name) != name:
                raise ValueError(f"{node} is in both {homes[node]} and {name}")
        members.append([name, names])
        own = {} if inside is None else {name: inside}
        for other, mean in {**own, **to}.items():
            if other not in zones:
                raise ValueError(f"zone {name}: there is no zone {other!r}")
            if not (isinstance(mean, (int, float)) and 0.0001 <= mean <= 10):
                raise ValueError(
                    f"zone {name}: a latency is 0.0001 to 10 seconds"
                )
            latencies.append([name, other, mean])
    return [members, latencies]
