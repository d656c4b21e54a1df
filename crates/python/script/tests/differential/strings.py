"""Every method of `str`, on text that is not all ASCII."""

from random import Random

# All of these were in Unicode 13, which Python 3.10 has.
ALPHABETS = [
    "aAb éÉß",
    "ab x\t\n",
    "aΣσςǅǆİıŉﬁ' ",
    "a \u00a0\u2003\u3000\x1c\x1f\x85\u2028\r\n\t\x0b\u200b",
    "12８٣²½Ⅷ①五-+_. ",
    "日本कि e\u0301ⓐª_",
    "a🥳😀🧪\"'\\\x7f\xad",
]

PLAIN = """capitalize casefold lower upper swapcase title isalnum isalpha
isascii isdecimal isdigit isidentifier islower isnumeric isprintable isspace
istitle isupper split rsplit splitlines strip lstrip rstrip expandtabs encode"""

# S stands for a short text, C for a character and N for a small number.
USES = [
    *[f"s.{method}()" for method in PLAIN.split()],
    *[f"s.{method}(S)" for method in ["strip", "lstrip", "rstrip", "join"]],
    *[f"s.{method}(S)" for method in ["partition", "rpartition", "split"]],
    *[f"s.{method}(S)" for method in ["removeprefix", "removesuffix"]],
    *[f"s.{method}(N, C)" for method in ["center", "ljust", "rjust"]],
    *[
        f"s.{method}({arguments})"
        for method in ["count", "find", "rfind", "index", "startswith"]
        for arguments in ["S", "S, N", "S, N, N"]
    ],
    *["s.split(None, N)", "s.rsplit(maxsplit=N)", "s.rsplit(S, N)"],
    *["s.replace(S, S)", "s.replace(S, S, N)", "s.endswith((S, S), N, N)"],
    *["s.zfill(N)", "s.expandtabs(N)", "s.splitlines(True)", "s.rindex(S)"],
    *["s[N]", "s[N:N]", "s[::N]", "s[N:N:N]", "s[N::N]", "s * N", "s + S"],
    *["Text(s)[::N]", "s.__getitem__(slice(None, None, N))"],
    *["S in s", "s < S", "sorted(s)", "repr(s)", "str([s])", "f'{s!r:>9}'"],
    *["int(s)", "int(s, 16)", "float(s)", "int(S)", "float(S)"],
    *["s.translate(str.maketrans(C, C, S))", "s.translate(['-'] * 98)"],
    *["s.encode('ascii', 'replace')", "s.encode('latin-1', 'ignore')"],
    *["s.encode()[:N].decode(errors='replace')", "s.encode().hex(sep=':')"],
    *[r"re.split(r'\s', s)", r"re.sub(r'\d', '#', s)"],
]

HELPERS = """\
class Text(str):
    pass
def facts(result):
    if not isinstance(result, str):
        return result
    return result, len(result), result.isascii(), list(reversed(result))
"""


def program(random: Random) -> str:
    def text(most: int, least: int = 0) -> str:
        length = random.randint(least, most)
        return ascii("".join(random.choices(alphabet, k=length)))

    def fill(letter: str) -> str:
        number = f"({random.randint(-4, 9)})"
        return {"S": text(2), "C": text(1, 1), "N": number}.get(letter, letter)

    lines = [HELPERS]
    for _ in range(25):
        alphabet = random.choice(ALPHABETS)
        lines.append(f"s = {text(random.choice([2, 8]))}")
        for use in random.sample(USES, 6):
            parts = use.split("None")
            filled = ["".join(map(fill, part)) for part in parts]
            lines.append(f"show(lambda: facts({'None'.join(filled)}))")
    return "\n".join(lines)
