"""Formatting and rounding: `format`, f-strings, `str.format`, `%`, `round`."""

from random import Random

INTEGERS = ["0", "7", "-42", "233", "1234567", "-10**20", "True", "False"]
FLOATS = [
    *["0.0", "-0.0", "0.5", "1.25", "2.5", "-0.001", "5.0", "100.0", "1e-5"],
    *["99999.5", "1234567.891", "1e16", "1e22", "5e-324", "1.5e300", "1e-20"],
    *["0.9999999999999999", "0.5000000000000001", "2.675", "25.0", "9.995"],
    *["2.0**-25", "2000000000000000.25"],
    *["float('inf')", "-float('inf')", "float('nan')"],
]
TEXTS = ["''", "'n1'", "'Zoë'", "'é'", "'日本語 text'", "'🥳!'", "None"]


def maybe(random: Random, chance: float, options: str | list[str]) -> str:
    return random.choice(options) if random.random() < chance else ""


def value(random: Random) -> tuple[str, str]:
    """A value, and the presentation types that suit it."""
    scaled = round(random.uniform(-10, 10), random.randint(0, 17))
    scaled *= 10.0 ** random.randint(-7, 18)
    return random.choice(
        [
            (random.choice(INTEGERS), "dddbcoxXnef%g"),
            (random.choice(FLOATS), "eEfFgGn%"),
            (repr(scaled), "efg%"),
            (random.choice(TEXTS), "s"),
        ]
    )


def specification(random: Random, types: str) -> str:
    align = maybe(random, 0.4, "<>^=")
    is_text = types == "s"
    flag = 0.03 if is_text else 0.25
    return "".join(
        [
            maybe(random, 0.5, "*0é !:[") if align else "",
            align,
            maybe(random, flag, "+- "),
            maybe(random, flag / 2, "#"),
            maybe(random, 0.25, "0"),
            maybe(random, 0.6, ["1", "4", "8", "9", "12"]),
            maybe(random, flag, ",_"),
            maybe(
                random, 0.1 if "d" in types else 0.6, [".0", ".1", ".3", ".17"]
            ),
            maybe(random, 0.7, types if random.random() < 0.95 else "sdfq"),
        ]
    )


def conversion(random: Random, types: str) -> str:
    flags = "".join(maybe(random, 0.2, flag) for flag in "-+ #0")
    width = maybe(random, 0.5, ["1", "6", "12"])
    precision = maybe(random, 0.4, [".", ".0", ".2", ".5"])
    kinds = "srac" if types == "s" else "dioxXeEfgGsr"
    return flags + width + precision + random.choice(kinds)


def use(random: Random) -> str:
    one, types = value(random)
    spec, percent = specification(random, types), conversion(random, types)
    number = random.choice([one, random.choice(FLOATS + INTEGERS)])
    convert = maybe(random, 0.15, ["!r", "!s", "!a"])
    junk = "".join(random.choices("{{}}:!0a.[]r", k=random.randint(1, 6)))
    return random.choice(
        [
            f"format({one}, {spec!r})",
            f"format({one}, {spec!r})",
            f'f"{{({one}){convert}:{spec}}}"',
            f"'é{{{convert}:{spec}}}{{{{'.format({one})",
            f"'{{0[0]:{{1}}}}|{{k[é]}}'.format([{one}], {spec!r}, k={{'é':1}})",
            f"'{{a{convert}:{spec}}}'.format_map({{'a': {one}}})",
            f"{junk!r}.format('x', [1], a='y')",
            f"'é%{percent}%%' % ({one},)",
            f"'%(k){percent}' % {{'k': {one}}}",
            f"'%*.*{percent[-1]}' % ({random.randint(-9, 9)}, 2, {one})",
            f"round({number})",
            f"round({number}, {random.randint(-4, 4)})",
            f"(str({number}), [{number}], float({number}).is_integer())",
        ]
    )


def program(random: Random) -> str:
    return "\n".join(f"show(lambda: {use(random)})" for _ in range(150))
