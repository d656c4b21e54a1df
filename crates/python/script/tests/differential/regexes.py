"""Regular expressions, with every way of applying them."""

from random import Random

LETTERS = "aaabbbc: -1é٣"
CLASSES = [".", r"\d", r"\D", r"\w", r"\W", r"\s", "[ab]", "[^a]", r"[\dé-]"]
ANCHORS = ["^", "$", r"\b", r"\Z", "(?<=a)", "(?<!b)"]
REPEATS = ["*", "+", "?", "*?", "+?", "??", "{2}", "{1,2}", "{0,2}?"]
FLAGS = ["0", "0", "0", "re.I", "re.M", "re.S", "re.A"]
USES = [
    "facts(p.search(s))",
    "facts(p.match(s))",
    "facts(p.fullmatch(s))",
    "facts(p.search(s, 1, 9))",
    "facts(p.match(s, pos=2))",
    "p.findall(s)",
    "p.findall(s, -1)",
    "[m.span() for m in p.finditer(s)]",
    "p.split(s)",
    "p.split(s, maxsplit=1)",
    r"p.sub(r'<\g<0>>', s)",
    r"p.subn(r'[\1]', s, count=2)",
    "p.sub(lambda m: m[0].upper(), s)",
    r"[m.expand(r'\1\n\g<0>') for m in p.finditer(s)]",
    "re.findall(p.pattern.encode(), s.encode())",
]

HELPERS = """\
def facts(m):
    return m and (m.span(), m.groups(), m.groupdict(), m.pos, m.endpos)
def compiled(pattern, flags):
    try:
        return re.compile(pattern, flags)
    except re.error as error:
        if "cannot match groups reliably" not in str(error):
            raise
"""


def word(random: Random, most: int) -> str:
    return "".join(random.choices(LETTERS, k=random.randint(1, most)))


def sequence(random: Random, depth: int) -> str:
    return "".join(item(random, depth) for _ in range(random.randint(1, 3)))


def item(random: Random, depth: int) -> str:
    repeat = random.choice(REPEATS) if random.random() < 0.4 else ""
    roll = random.random()
    if roll < 0.35:
        return word(random, 3) + repeat
    if roll < 0.42:
        return random.choice(ANCHORS)
    if roll < 0.65 or depth == 0:
        return random.choice(CLASSES) + repeat
    count = random.choice([1, 1, 2])
    inside = "|".join(sequence(random, depth - 1) for _ in range(count))
    name = f"?P<g{random.randrange(10**6)}>"
    kind = random.choice(["", "", "", "?:", "?=", "?!", name])
    return f"({kind}{inside}){repeat}"


def program(random: Random) -> str:
    lines = [HELPERS]
    for _ in range(20):
        pattern = sequence(random, 2)
        letters = "".join(letter for letter in pattern if letter in LETTERS)
        text = word(random, 4) + letters[:8] + random.choice(["", "\n", "A"])
        lines.append(f"p = compiled({pattern!r}, {random.choice(FLAGS)})")
        lines.append(f"s = {text + word(random, 4)!r}")
        # Versions disagree about the exception for a group that is not there.
        lines += [
            f"show(lambda: {'p.groups and ' * (chr(92) + '1' in use)}{use}"
            " if p else 'refused')"
            for use in random.sample(USES, 6)
        ]
    return "\n".join(lines)
