"""Sorting, and operations on deques."""

from random import Random

KEYS = [
    "None",
    "abs",
    "str",
    "lambda n: n % 3",
    "lambda n: (n % 2, -n)",
    "lambda n: n / 4 if n % 2 else n // 4",
    "lambda n: 0",
    "lambda n: None if n == 7 else n",
    "Ranked",
]

SORTING_HELPERS = """\
class Ranked:
    def __init__(self, n):
        self.rank = n // 5
    def __lt__(self, other):
        return self.rank < other.rank
def digest(items):
    return items[:20], sum(i * n for i, n in enumerate(items))
def in_place(items, **options):
    items = list(items)
    return items.sort(**options), digest(items)
"""


def sorting(random: Random) -> str:
    lines = [SORTING_HELPERS]
    for _ in range(10):
        items: list[int] = []
        for _ in range(random.randint(0, 5)):
            length = random.choice([1, 2, 5, 31, 64, 150])
            run = [random.randint(-40, 40) for _ in range(length)]
            if random.random() < 0.5:
                run.sort(reverse=random.random() < 0.5)
            items += run
        lines.append(f"items = {items}")
        for key in random.sample(KEYS, 3):
            options = f"key={key}, reverse={random.choice([True, False, 1])}"
            lines += [
                f"show(lambda: digest(sorted(iter(items), {options})))",
                f"show(lambda: in_place(items, {options}))",
                f"show(lambda: (min(items, key={key}), max(items, key={key})))",
            ]
    return "\n".join(lines)


# N stands for a small number, and L for a list of them.
DEQUE_USES = [
    *["d.append(N)", "d.appendleft(N)", "d.extend(L)", "d.extendleft(L)"] * 2,
    *["d.pop()", "d.popleft()", "d.remove(N)", "d.insert(N, N)"],
    *["d.rotate(N)", "d.rotate()", "d.reverse()", "d.extend(d)"],
    *["d[N]", "d.__setitem__(N, N)", "d.__delitem__(N)", "d[1:]", "N in d"],
    *["d.index(N)", "d.index(N, N)", "d.index(N, N, N)", "d.count(N)"],
    *["d + deque(L)", "d * N", "N * d", "d + L", "d.__iadd__(L)"],
    *["d == deque(L)", "d < deque(L)", "d == L", "bool(d)", "hash(d)"],
    *["d.copy()", "copy.deepcopy(d)", "list(reversed(d))", "sorted(d)"],
    *["[d.append(n) for n in d]", "[d.extendleft(L) for n in d]"],
    *["[d.extend([]) for n in d]", "store(d, N)", "delete(d, N)"],
]

DEQUE_HELPERS = """\
import copy
class Queue(deque):
    pass
def store(d, index):
    d[index] = 9
def delete(d, index):
    del d[index]
"""


def deques(random: Random) -> str:
    def fill(letter: str) -> str:
        numbers = [random.randint(-6, 6) for _ in range(4)]
        values = {"N": f"({numbers[0]})", "L": numbers[: random.randint(0, 4)]}
        return str(values.get(letter, letter))

    lines = [DEQUE_HELPERS]
    for _ in range(8):
        kind = random.choice(["deque", "deque", "Queue"])
        most = random.choice([None, None, 0, 1, 3, 5])
        lines.append(f"d = {kind}({fill('L')}, maxlen={most})")
        for use in random.choices(DEQUE_USES, k=15):
            lines.append(f"show(lambda: ({''.join(map(fill, use))}, d))")
    return "\n".join(lines)
