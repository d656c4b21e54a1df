//! Changes to the modules from `rustpython-pylib`, which `build.rs` makes before compiling them.

/// A module, a piece of its source, and what replaces that.
const CHANGES: &[(&str, &str, &str)] = &[
    // `dataclasses.asdict` knows a `defaultdict` by this attribute of its class.
    (
        "collections._defaultdict",
        "class defaultdict(dict):\n",
        "class defaultdict(dict):\n    default_factory = None\n",
    ),
    // Add `_expand`, which `Match.expand` calls but CPython's `re` has not had since 3.12. The
    // other added function is for `Pattern.sub`.
    (
        "re",
        "# register myself for pickling\n",
        "\
def _expand(match, template):
    parts = _parser.parse_template(template, match.re)
    empty = parts[0][:0]
    parts[1::2] = [match[group] or empty for group in parts[1::2]]
    return empty.join(parts)

def _or_nothing(function):
    def replace(match):
        new = function(match)
        return match[0][:0] if new is None else new
    return replace
",
    ),
    // RustPython's search skips the whole of a literal prefix, even if a group begins inside it, so
    // tell it to skip nothing.
    (
        "re._compiler",
        "    # add an info block\n",
        "    if prefix and prefix_skip is not None:\n        prefix_skip = 0\n",
    ),
    // The matcher backtracks wrongly in repeats and lookarounds, which `backtracking.py` rewrites.
    (
        "re._compiler",
        "_CHARSET_ALL = [(NEGATE, None)]\n",
        concat!(
            "_CHARSET_ALL = [(NEGATE, None)]\n",
            include_str!("backtracking.py")
        ),
    ),
    (
        "re._compiler",
        "    for op, av in pattern:\n        if op in LITERAL_CODES:\n",
        "    for op, av in pattern:
        if _compile_corrected(code, op, av, flags):
            pass
        elif op in LITERAL_CODES:
",
    ),
    (
        "re._compiler",
        "    # compile info block\n",
        "    _check_groups(p)\n",
    ),
    // The matcher's `\d` knows only ASCII digits, and its `\w` takes some marks for letters.
    (
        "re._compiler",
        "    for op, av in charset:\n        emit(op)\n",
        "    for op, av in sorted(charset, key=(CATEGORY, CATEGORY_WORD).__eq__):
        if op is CATEGORY and flags & SRE_FLAG_UNICODE:
            if ranges := _sre.category_ranges(av):
                code += ranges
                continue
        emit(op)
",
    ),
];

/// The corrected source of a module.
///
/// # Errors
/// The source is not the one that a change was written for.
pub fn correct(module: &str, mut source: String) -> Result<String, String> {
    for (_, old, new) in CHANGES.iter().filter(|(name, ..)| *name == module) {
        if source.matches(old).count() != 1 {
            return Err(format!("{old:?} should occur exactly once"));
        }
        source = source.replace(old, new);
    }
    Ok(source)
}
