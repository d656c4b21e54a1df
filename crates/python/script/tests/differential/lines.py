"""Prints a program as JSON, with the lines that `sys.settrace` reports.

Usage: python3 lines.py SEED or python3 lines.py FILE

The program's `hash("abc")` is traced. Each statement has a line of its own,
because versions of CPython differ about the others.
"""

import dis
import json
import sys
from collections.abc import Callable
from pathlib import Path
from random import Random
from textwrap import indent
from types import FrameType
from typing import Any

HELPERS = """\
class suppress:
    def __init__(self, kind):
        self.kind = kind
    def __enter__(self):
        return self
    def __exit__(self, kind, error, traceback):
        return isinstance(error, self.kind)
seen = []
def draw():
    seen.append(len(seen) * 7 % 11 % 3)
    return seen[-1]
"""


def block(random: Random, depth: int, in_loop: bool) -> str:
    count = random.randint(1, 3)
    statements = [statement(random, depth, in_loop) for _ in range(count)]
    return "\n" + indent("\n".join(statements), "    ")


def statement(random: Random, depth: int, in_loop: bool) -> str:
    def body(in_loop: bool = in_loop) -> str:
        return block(random, depth - 1, in_loop)

    def test() -> str:
        return random.choice(
            ["draw()", "not draw()", "draw() and x > 1", "0 < draw() < 2 or x"]
        )

    jumps = ["return x", "raise KeyError", *["break", "continue"] * 2 * in_loop]
    simple: list[Callable[[], str]] = [
        lambda: "x += draw()",
        lambda: f"x = 1 if {test()} else 0",
        lambda: f"assert {test()} or draw()",
        lambda: f"if {test()}:\n    {random.choice(jumps)}",
    ]
    compound: list[Callable[[], str]] = [
        lambda: f"if {test()}:{body()}\nelif {test()}:{body()}\nelse:{body()}",
        lambda: f"for x in range(draw()):{body(True)}",
        lambda: f"for x in (0, 1):{body(True)}\nelse:{body()}",
        lambda: f"while draw() and len(seen) < 60:{body(True)}\nelse:{body()}",
        lambda: f"try:{body()}\nfinally:{body()}",
        lambda: (
            f"try:{body()}\nexcept KeyError:{body()}\n"
            f"except AssertionError as error:{body()}\nelse:{body()}"
        ),
        lambda: f"with suppress(KeyError):{body()}",
        lambda: (
            f"match draw():\n  case 0:{body()}\n  case x if {test()}:{body()}"
        ),
    ]
    is_compound = depth > 0 and random.random() < 0.7
    return random.choice(compound if is_compound else simple)()


def program(random: Random) -> str:
    text, calls = HELPERS, ""
    for name in "abcd":
        text += f"def {name}(x):{block(random, 2, False)}\n"
        calls += f"    with suppress(Exception):\n        {name}(0)\n"
    return f"{text}def hash(key):\n{calls}    return 0\n"


def traced_lines(text: str) -> list[int]:
    source = text.split("\n")
    lines: list[int] = []
    entered: set[tuple[FrameType, int]] = set()

    def trace(frame: FrameType, event: str, _: object) -> Any:
        if frame.f_code.co_filename != "program":
            return None
        line = frame.f_lineno
        # Cleaning up after an exception borrows a line that may not have run.
        opcode, argument = frame.f_code.co_code[frame.f_lasti :][:2]
        instruction, keyword = dis.opname[opcode], source[line - 1].split()[0]
        if instruction == "RERAISE" or (instruction, argument) == ("COPY", 3):
            return trace
        if instruction == "POP_EXCEPT" and keyword in ("case", "except"):
            return trace
        # CPython reports a `with` once more as it leaves the block.
        if event == "line" and (frame, line) in entered:
            entered.remove((frame, line))
        elif event == "line":
            lines.append(line)
            if keyword == "with":
                entered.add((frame, line))
        return trace

    names: dict[str, Any] = {}
    exec(compile(text, "program", "exec"), names)
    sys.settrace(trace)
    names["hash"]("abc")
    sys.settrace(None)
    return lines


if __name__ == "__main__":
    given = sys.argv[1]
    if given.isdigit():
        code = program(Random(int(given)))
    else:
        code = Path(given).read_text(encoding="utf-8")
    json.dump({"program": code, "lines": traced_lines(code)}, sys.stdout)
