"""Added to `re._compiler`, whose names it uses."""

# ruff: noqa: F821

# Kinds of item: instructions, and a test that runs apart from the groups.
_COMPILED, _APART = "compiled", "apart"
# A flag for what is inside such a test.
_IS_APART = 1 << 20
# Limits on writing out a repeat.
_ROUNDS_MAX, _CODES_MAX = 100, 50_000


def _compile_corrected(code: list, op: int, av: tuple, flags: int) -> bool:
    """Compiles an item if the matcher would get it wrong as it stands."""
    if (op is MIN_REPEAT or op is MAX_REPEAT) and not _simple(av[2]):
        return _write_out(code, op is MIN_REPEAT, av, flags)
    if op is _COMPILED:
        code += av
    elif op is _APART:
        _compile_apart(code, *av, flags)
    elif op in _ASSERT_CODES and _disturbs_groups(av[1], flags):
        _compile(code, _apart((op, av)), flags | _IS_APART)
    else:
        return False
    return True


def _write_out(code: list, is_lazy: bool, repeat: tuple, flags: int) -> bool:
    """Compiles a repeat so that nothing depends on counting its rounds.

    The matcher miscounts them when it backtracks, and confuses the count of a
    lazy repeat with that of one inside it.
    """
    least, most, body = repeat
    rounds = least if most == MAXREPEAT else most
    if rounds > _ROUNDS_MAX or (rounds <= 1 and not is_lazy):
        return False
    once = []
    _compile(once, body, flags)
    if rounds * len(once) > _CODES_MAX:
        return False

    def optional(instructions: list) -> list:
        choices = [[(_COMPILED, instructions)], []]
        return [(BRANCH, (None, choices[::-1] if is_lazy else choices))]

    rest = []
    if most == MAXREPEAT:
        # `(?:|X)*` is lazy, because a repeat ends at its first empty round.
        item = optional(once) if is_lazy else [(_COMPILED, once)]
        _compile(rest, [(MAX_REPEAT, (0, most, item))], flags)
    else:
        for _ in range(most - least):
            item, rest = optional(once + rest), []
            _compile(rest, item, flags)
    code += once * least + rest
    return True


def _disturbs_groups(body: _parser.SubPattern, flags: int) -> bool:
    """A lookaround leaves copies of the groups where backtracking finds them.

    It can be kept from that only if it has nothing to do with any group.
    """
    has_groups = body.state.groups > 1
    return has_groups and not flags & _IS_APART and not _uses_groups(body)


def _uses_groups(part: object) -> bool:
    if not isinstance(part, (list, tuple, _parser.SubPattern)):
        return part is GROUPREF or part is GROUPREF_EXISTS
    is_group = len(part) == 2 and part[0] is SUBPATTERN and part[1][0]
    return bool(is_group) or any(map(_uses_groups, part))


def _apart(lookaround: tuple) -> list:
    """The lookaround, tested along with the character after or before it."""
    character = (IN, _CHARSET_ALL)
    start, end = (AT, AT_BEGINNING_STRING), (AT, AT_END_STRING)
    choices = [
        [(_APART, (0, [lookaround, character]))],
        [end, (_APART, (1, [character, lookaround]))],
        [start, end, lookaround],
    ]
    return [(BRANCH, (None, choices))]


def _compile_apart(code: list, back: int, test: list, flags: int) -> None:
    """The matcher tests the character of a repeat in a state of its own."""
    # A jump to the next instruction keeps the matcher off its short cuts.
    body = [JUMP, 1]
    _compile(body, test, flags)
    repeat = [POSSESSIVE_REPEAT_ONE, len(body) + 4, 1, 1, *body, SUCCESS]
    code += [ASSERT, len(repeat) + 3, back, *repeat, SUCCESS]
