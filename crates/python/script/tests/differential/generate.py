"""Prints a random program as JSON, with the lines that CPython prints.

Usage: python3 generate.py KIND SEED

The generators keep to what all versions from Python 3.10 on agree about.
"""

import ast
import contextlib
import io
import json
import sys
import warnings
from collections.abc import AsyncIterator, Callable
from functools import partial
from random import Random

import binary
import containers
import formats
import patterns
import regexes
import scopes
import strings

KINDS: dict[str, Callable[[Random], str]] = {
    "bytes": partial(binary.program, binary.BYTES),
    "deques": containers.deques,
    "digests": partial(binary.program, binary.DIGESTS),
    "formats": formats.program,
    "integers": partial(binary.program, binary.INTEGERS),
    "match": patterns.program,
    "regexes": regexes.program,
    "scopes": scopes.program,
    "sorting": containers.sorting,
    "strings": strings.program,
    "struct": partial(binary.program, binary.PACKING),
}

# Messages change between versions, so only an exception's class is compared.
PRELUDE = """\
import re
from collections import OrderedDict, UserList, defaultdict, deque
def show(line, compute):
    try:
        print(line, ascii(compute()))
    except NameError:
        print(line, "NameError")
    except Exception as error:
        print(line, "error" if type(error) is re.error else type(error))
"""


def call(function: str, argument: ast.expr) -> ast.expr:
    return ast.Call(ast.Name(function, ast.Load()), [argument], [])


async def gather(items: AsyncIterator[object]) -> list[object]:
    return [item async for item in items]


class WithoutInlining(ast.NodeTransformer):
    """Feeds each comprehension from a generator expression.

    From 3.12 on, CPython inlines comprehensions, and can then mistake their
    variables for others of the same name.
    """

    def feed(self, node: ast.ListComp | ast.SetComp | ast.DictComp) -> ast.expr:
        self.generic_visit(node)
        first = node.generators[0]
        source, first.iter = first.iter, ast.Constant(None)
        awaits = any(isinstance(one, ast.Await) for one in ast.walk(node))
        first.iter = source
        value: ast.expr
        if isinstance(node, ast.DictComp):
            value = ast.Tuple([node.key, node.value], ast.Load())
        else:
            value = node.elt
        items: ast.expr = ast.GeneratorExp(value, node.generators)
        if awaits:
            items = ast.Await(call("gather", items))
        kind = type(node).__name__.removesuffix("Comp").lower()
        return call(kind, items)

    visit_ListComp = visit_SetComp = visit_DictComp = feed


def case(kind: str, seed: int) -> dict[str, object]:
    lines = (PRELUDE + KINDS[kind](Random(seed))).split("\n")
    program = "\n".join(
        line.replace("show(lambda", f"show({number}, lambda", 1)
        for number, line in enumerate(lines, 1)
    )
    printed = io.StringIO()
    with contextlib.redirect_stdout(printed), warnings.catch_warnings():
        warnings.simplefilter("ignore")
        tree = ast.parse(program)
        if kind == "scopes":
            tree = ast.fix_missing_locations(WithoutInlining().visit(tree))
        names = {"__name__": "__main__", "gather": gather}
        exec(compile(tree, "program", "exec"), names)
    # The engine keeps 500 characters of a line.
    expected = [line[:500] for line in printed.getvalue().splitlines()]
    return {"program": program, "printed": expected}


if __name__ == "__main__":
    json.dump(case(sys.argv[1], int(sys.argv[2])), sys.stdout)
