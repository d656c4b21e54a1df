"""Lambdas, comprehensions, functions and classes, nested in every position.

A few names serve for all variables, so that they often hide each other.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from random import Random

NAMES = "abxy"

HELPERS = """\
a, b, x, y, u, v = 1, 2, 3, 4, 5, 6
log, cells = [], {}
def note(value):
    log.append(value)
    return value
def tag(value):
    return lambda target: (note(value), target)[1]
class Guard:
    def __init__(self, value):
        self.value = value
    def __enter__(self):
        return note(self.value)
    def __exit__(self, kind, *rest):
        note(kind is None)
        return kind is KeyError and self.value % 2 == 0
class Base:
    def __init_subclass__(cls, **options):
        note(options)
async def later(value):
    return value
def finish(coroutine):
    try:
        coroutine.send(None)
    except StopIteration as stop:
        return stop.value
def outcome(run):
    log.clear()
    cells.clear()
    try:
        return run(), log, cells, u, v
    except KeyError as error:
        return error.args, type(error.__context__), log
"""


@dataclass(frozen=True)
class Place:
    """What may be written at a place in the program."""

    depth: int
    can_return: bool = True
    can_break: bool = False
    can_await: bool = False
    can_bind: bool = True

    def deeper(self, **changes: bool) -> Place:
        return replace(self, depth=self.depth - 1, **changes)


def number(random: Random, at: Place) -> str:
    """An expression whose value is an integer."""
    if at.depth <= 0 or random.random() < 0.15:
        return random.choice([*NAMES * 3, *"uv0123"])
    name = random.choice(NAMES)

    def part() -> str:
        return number(random, at.deeper())

    def body() -> str:
        return number(random, at.deeper(can_await=False, can_bind=False))

    def lazy() -> str:
        return comprehension(random, at, "()")

    forms = [
        lambda: f"({part()} + {part()})",
        lambda: f"({part()} if {part()} % 2 else {part()})",
        lambda: f"({part()} {random.choice(['and', 'or'])} {part()})",
        lambda: f"int({part()} < {part()} <= {part()})",
        lambda: f"(lambda: {body()})()",
        lambda: f"(lambda {name}: {body()})({part()})",
        lambda: f"(lambda {name}={part()}, *, k={part()}: {body()} + k)()",
        lambda: f"sum({comprehension(random, at, '[]')})",
        lambda: f"sum({comprehension(random, at, '[]')})",
        lambda: f"sum({comprehension(random, at, '{}')})",
        lambda: f"sum(map(sum, {comprehension(random, at, '{:}')}.items()))",
        lambda: f"sum{lazy()}",
        lambda: f"int(any{lazy()})",
        lambda: f"sum(f() for f in [lambda: {name} for {name} in (1, 2)])",
        lambda: f"sum({{{part()}: {part()}, **{{0: {part()}}}}}.values())",
        lambda: f"max({part()}, *[{part()}], key=lambda {name}: {body()})",
    ]
    if at.can_bind:
        forms.append(lambda: f"({random.choice('uv')} := {part()})")
    if at.can_await:
        forms += [lambda: f"(await later({part()}))"] * 3
    return random.choice(forms)()


def comprehension(random: Random, at: Place, brackets: str) -> str:
    inside = at.deeper(can_await=at.can_await and brackets != "()")
    clauses = ""
    targets = random.sample(NAMES, random.choice([1, 1, 2]))
    for target in targets:
        source = replace(inside if clauses else at.deeper(), can_bind=False)
        item = number(random, source) if not clauses else "1"
        if clauses and random.random() < 0.5:
            item = f"(lambda {target}: {target} + {targets[0]})(2)"
        clauses += f" for {target} in (3, {item})"
        if target == targets[-1] and random.random() < 0.5:
            clauses += f" if {inner_number(random, inside)} != 2"
    value = inner_number(random, inside)
    if ":" in brackets:
        value += f": {inner_number(random, inside)}"
    return f"{brackets[0]}{value}{clauses}{brackets[-1]}"


def inner_number(random: Random, at: Place) -> str:
    """Python 3.10 allows no asynchronous comprehension inside another."""
    plain = number(random, replace(at, can_await=False))
    is_awaited = at.can_await and random.random() < 0.4
    return f"(await later({plain}))" if is_awaited else plain


def block(random: Random, at: Place) -> str:
    count = random.choice([1, 1, 2, 3])
    text = "\n".join(statement(random, at) for _ in range(count))
    return "".join(f"\n    {line}" for line in text.split("\n"))


def statement(random: Random, at: Place) -> str:
    name = random.choice(NAMES)

    def value() -> str:
        return number(random, replace(at, depth=random.choice([0, 1, 1, 2, 3])))

    def body(**changes: bool) -> str:
        return block(random, at.deeper(**changes))

    def function() -> str:
        return body(
            can_return=True, can_break=False, can_await=False, can_bind=True
        )

    def members() -> str:
        return body(
            can_return=False, can_break=False, can_await=False, can_bind=False
        )

    simple = [
        lambda: f"note({value()})",
        lambda: f"note({value()})",
        lambda: f"{name} = {value()}",
        lambda: f"cells[{value()}] = {name} = {value()}",
        lambda: f"cells[{value()}]: int = {value()}",
        lambda: f"cells[0] = 0; cells[0 * {value()}] += {value()}",
        lambda: f"assert {value()} >= 0, {value()}",
        lambda: f"if {value()} % 3 == 0: raise KeyError({value()})",
    ]
    if at.can_return:
        simple += [lambda: f"if {value()} % 2: return {value()}"] * 2
    if at.can_break:
        simple += [lambda: f"if {value()} % 2: break"]
        simple += [lambda: f"if {value()} % 2: continue"]
    compound = [
        lambda: f"if {value()} % 2:{body()}\nelif {value()}:{body()}",
        lambda: f"for {name} in (1, {value()}):{body(can_break=True)}",
        lambda: (
            f"for cells[{value()}] in [{value()}]:{body(can_break=True)}\n"
            f"else:{body()}"
        ),
        lambda: f"while note({value()}) < 0:{body(can_break=True)}",
        lambda: f"with Guard({value()}) as cells[{value()}]:{body()}",
        lambda: f"try:{body()}\nfinally:{body()}",
        lambda: f"try:{body()}\nfinally:{body()}",
        lambda: (
            f"try:{body()}\nexcept KeyError:{body()}\nelse:{body()}\n"
            f"finally:{body()}"
        ),
        lambda: f"try:{body()}\nexcept KeyError as error:{body()}",
        lambda: (
            f"match {value()}:\n  case 1 | 2 if {value()}:{body()}\n"
            f"  case {name}:{body()}"
        ),
        lambda: (
            f"@tag({value()})\ndef inner({name}: int = {value()}) -> int:"
            f"{function()}\nnote(inner())"
        ),
        lambda: (
            f"@tag({value()})\nclass Inner(Base, size={value()}):{members()}\n"
            f"    def get(self): return {number(random, Place(2))}\n"
            "note(Inner().get())"
        ),
    ]
    is_compound = at.depth > 0 and random.random() < 0.6
    return random.choice(compound if is_compound else simple)()


def program(random: Random) -> str:
    text = HELPERS
    for _ in range(12):
        is_async = random.random() < 0.25
        body = block(
            random, Place(random.choice([0, 1, 2]), can_await=is_async)
        )
        given = random.sample(NAMES, random.choice([2, 4, 4]))
        parameters = ", ".join(f"{name}={ord(name) % 7}" for name in given)
        scope = random.choice(["global u, v", "u = v = 7", "u = 8"])
        text += "async " * is_async
        text += f"def run({parameters}):\n    {scope}{body}\n"
        call = "lambda: finish(run())" if is_async else "run"
        text += f"show(lambda: outcome({call}))\n"
        text += f"print({number(random, Place(3))}, u, v)\n"
    return text
