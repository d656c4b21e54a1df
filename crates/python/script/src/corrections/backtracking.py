"""Added to `re._compiler`, whose names it uses."""

# ruff: noqa: F821

# Kinds of item: instructions, and a test that runs apart from the groups.
_COMPILED, _APART = "compiled", "apart"
# A flag for what is inside such a test.
_IS_APART = 1 << 20
# Limits on writing out a repeat.
_ROUNDS_MAX, _CODES_MAX = 100, 500_000


def _compile_corrected(code: list, op: int, av: tuple, flags: int) -> bool:
    """Compiles an item if the matcher would get it wrong as it stands."""
    if (op is MIN_REPEAT or op is MAX_REPEAT) and not _simple(av[2]):
        return _write_out(code, op is MIN_REPEAT, av, flags)
    if op is AT and (av is AT_BOUNDARY or av is AT_NON_BOUNDARY):
        _compile_boundary(code, av is AT_BOUNDARY, flags)
        return True
    if op is _COMPILED:
        code += av
    elif op is _APART:
        _compile_apart(code, *av, flags)
    elif op in _ASSERT_CODES and _disturbs_groups(op, av[1], flags):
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
    if rounds <= 1 and not is_lazy:
        return False
    once = []
    _compile(once, body, flags)
    if rounds > _ROUNDS_MAX or rounds * len(once) > _CODES_MAX:
        if _has_choice(body):
            raise PatternError(
                "Faultline cannot repeat a group with alternatives or repeats "
                f"{rounds} times; use * or +, and check the length afterwards"
            )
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


def _compile_boundary(code: list, is_boundary: bool, flags: int) -> None:
    """Compiles `\\b` or `\\B` in terms of the corrected `\\w`."""
    word = [(IN, [(CATEGORY, CATEGORY_WORD)])]
    other = [(IN, [(CATEGORY, CATEGORY_NOT_WORD)])]
    start, end = (AT, AT_BEGINNING_STRING), (AT, AT_END_STRING)

    def side(back: int, is_word: bool) -> tuple:
        if is_word:
            return _APART, (back, word)
        edge = start if back else end
        return BRANCH, (None, [[edge], [(_APART, (back, other))]])

    choices = [
        [side(1, is_after_word), side(0, is_after_word != is_boundary)]
        for is_after_word in (True, False)
    ]
    _compile(code, [(BRANCH, (None, choices))], flags)


def _parts(op: int, av: tuple) -> list:
    """The subpatterns of an item."""
    if op is BRANCH:
        return av[1]
    items = av if isinstance(av, tuple) else [av]
    return [item for item in items if isinstance(item, _parser.SubPattern)]


def _is_choice(op: int, av: tuple) -> bool:
    """Whether the matcher may come back to an item, to try it another way."""
    if op in _REPEATING_CODES:
        return not _simple(av[2]) or (
            op is not POSSESSIVE_REPEAT and av[0] != av[1]
        )
    return op is BRANCH


def _has_choice(pattern: _parser.SubPattern) -> bool:
    return any(
        _is_choice(*item) or any(map(_has_choice, _parts(*item)))
        for item in pattern
    )


def _check_groups(pattern: _parser.SubPattern, seen: set | None = None) -> None:
    """Refuses a pattern whose groups could keep text from a failed attempt.

    An item that commits to its choices leaves their copies of the groups where
    backtracking to an earlier choice finds them. That shows only in a group
    that the final match may skip, since it sets any other again.
    """
    seen = set() if seen is None else seen
    for op, av in pattern:
        if op in _ASSERT_CODES and not _shares_groups(op, av[1]):
            continue
        parts = _parts(op, av)
        follows_choice = "choice" in seen
        if _is_choice(op, av):
            seen.add("choice")
        may_skip = _is_choice(op, av) or op is GROUPREF_EXISTS
        if may_skip and _uses_groups(parts):
            seen.add("optional group")
        for part in parts:
            _check_groups(part, seen)
        commits = op is ASSERT_NOT or (
            (op is ASSERT or op is ATOMIC_GROUP or op is POSSESSIVE_REPEAT)
            and any(map(_has_choice, parts))
        )
        if commits and follows_choice and "optional group" in seen:
            raise PatternError(
                "Faultline cannot match groups reliably with this atomic "
                "group, possessive repeat or lookaround; split the pattern"
            )


def _disturbs_groups(op: int, body: _parser.SubPattern, flags: int) -> bool:
    """A lookaround leaves copies of the groups where backtracking finds them.

    It can be kept from that only if it shares no group with the whole match.
    """
    has_groups = body.state.groups > 1
    return has_groups and not flags & _IS_APART and not _shares_groups(op, body)


def _shares_groups(op: int, body: _parser.SubPattern) -> bool:
    """Nothing that a negative lookaround captures outlives it."""
    return _uses_groups(body, counts_captures=op is ASSERT)


def _uses_groups(part: object, counts_captures: bool = True) -> bool:
    if not isinstance(part, (list, tuple, _parser.SubPattern)):
        return part is GROUPREF or part is GROUPREF_EXISTS
    is_group = len(part) == 2 and part[0] is SUBPATTERN and part[1][0]
    return bool(is_group and counts_captures) or any(
        _uses_groups(inner, counts_captures) for inner in part
    )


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
