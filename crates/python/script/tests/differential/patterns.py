"""`match` statements, with subjects that come close to matching."""

from collections.abc import Iterator
from random import Random

HELPERS = """\
from collections import ChainMap, Counter, namedtuple
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
@dataclass
class Point:
    x: object
    y: object
Pair = namedtuple("Pair", "x y")
class Name(str):
    pass
class Queue(deque):
    pass
@Sequence.register
class Log:
    def __init__(self, items):
        self.items = items
    def __len__(self):
        return len(self.items)
    def __getitem__(self, index):
        return self.items[index]
    def __repr__(self):
        return f"Log({self.items})"
Proxy = type(type.__dict__)
"""

LITERALS = ["0", "1", "-1", "1.0", "'a'", "'é'", "b'a'", "None", "True"]
SEQUENCES = ["list", "tuple", "deque", "Queue", "UserList", "Log"]
MAPPINGS = ["dict", "dict", "Proxy", "ChainMap", "OrderedDict"]
OTHERS = ["'ab'", "range(2)", "b'ab'", "{1}", "Name('a')", "Counter('a')"]


def both(random: Random, names: Iterator[str], depth: int) -> tuple[str, str]:
    """A pattern, and a subject that probably matches it."""
    pattern, subject = matching(random, names, depth)
    if random.random() < 0.08:
        subject = random.choice(LITERALS + OTHERS)
    if random.random() < 0.1:
        pattern = f"({pattern} as {next(names)})"
    return pattern, subject


def matching(
    random: Random, names: Iterator[str], depth: int
) -> tuple[str, str]:
    literal, other = random.sample(LITERALS, 2)
    if depth == 0 or random.random() < 0.2:
        name = next(names)
        return random.choice(
            [
                (literal, literal),
                (name, literal),
                ("_", literal),
                (f"({other} | {literal})", literal),
                (f"int({name})", "True"),
                (f"Name({name})", "Name('b')"),
                (f"([{name}, 0] | {{0: {name}}} | str({name}))", "{0: 5}"),
            ]
        )
    parts = [both(random, names, depth - 1) for _ in range(3)]
    form = random.choice(["sequence", "mapping", "class"])
    if form == "class":
        kind = random.choice(["Point", "Pair"])
        (x, first), (y, second), _ = parts
        fields = random.choice([f"{x}, {y}", f"{x}, y={y}", f"y={y}, x={x}"])
        return f"{kind}({fields})", f"{kind}({first}, {second})"
    parts = parts[: random.randint(0, 3)]
    patterns, subjects = [p for p, _ in parts], [s for _, s in parts]
    has_rest = random.random() < 0.5
    if form == "sequence":
        if has_rest:
            index = random.randint(0, len(parts))
            patterns.insert(index, "*" + random.choice(["_", next(names)]))
            subjects[index:index] = ["7"] * random.randint(0, 2)
        subject = f"{random.choice(SEQUENCES)}([{', '.join(subjects)}])"
        return f"[{', '.join(patterns)}]", subject
    keys = random.sample(["'k'", "'é'", "2", "-3", "None"], 4)
    patterns = [f"{keys[i]}: {one}" for i, one in enumerate(patterns)]
    subjects = [f"{keys[i]}: {one}" for i, one in enumerate([*subjects, "8"])]
    patterns += [f"**{next(names)}"] * has_rest
    subject = f"{random.choice(MAPPINGS)}({{{', '.join(subjects)}}})"
    return f"{{{', '.join(patterns)}}}", subject


def program(random: Random) -> str:
    # The way that an OrderedDict prints depends on the version.
    lines = [
        HELPERS,
        "class OrderedDict(OrderedDict): __repr__ = dict.__repr__",
    ]
    for _ in range(15):
        lines += ["def run(subject):", "    match subject:"]
        subjects = []
        for index in range(3):
            names = (f"n{number}" for number in range(1000))
            pattern, subject = both(random, names, random.choice([1, 2, 3]))
            words = "".join(c if c.isalnum() else " " for c in pattern).split()
            bound = sorted({word for word in words if word[0] == "n"})
            guard = random.choice(["True", "True", "subject"])
            result = ", ".join([str(index), *bound])
            lines.append(f"        case {pattern} if {guard}: return {result}")
            subjects.append(subject)
        lines += [f"show(lambda: run({subject}))" for subject in subjects]
    return "\n".join(lines)
