//! Programs written for Starlark keep their meaning. The expected lines are the old engine's.

use crate::python::output;

const TABLE: &str = "d = {\"a\": 1, \"b\": 2}\nx = [3, 1, 2]\n";

/// Idioms that work in a link or a draft, where no file name says that the program is old.
const ANYWHERE: &[(&str, &str)] = &[
    (
        "print(d.keys()[0], d.items()[1][1], d.values()[-1])",
        "a 2 2",
    ),
    (
        "k = d.keys()\nk.append(\"c\")\nprint(len(k), len(d))",
        "3 2",
    ),
    (
        "print(d.keys() == [\"a\", \"b\"], len(d.keys() + x))",
        "True 5",
    ),
    ("for k in d.keys():\n    d.pop(k)\nprint(len(d))", "0"),
    (
        "print(reversed(x)[0], len(zip(x, x)), enumerate(x)[1][1])",
        "2 3 1",
    ),
    (
        "def f():\n    return map(str, x)\nprint(f()[0], len(filter(None, x)))",
        "3 3",
    ),
    (
        "r = reversed(x)\nprint([a + b for a in r for b in r][-1])",
        "6",
    ),
    (
        "print(len(v for v in x), hash(\"user_1\"), hash(\"😀\"))",
        "3 -836030275 1772899",
    ),
    (
        "print(type(1) == \"int\", type(\"\") in [\"string\"], type(x))",
        "True True list",
    ),
    (
        "print([ord(c) for c in \"ab\".elems()], len(list(\"é\".codepoints())))",
        "[97, 98] 1",
    ),
    (
        "s = struct(a=1, b=\"x\")\nprint(s.a, s == struct(b=\"x\", a=1), {s: 2}[s])",
        "1 True 2",
    ),
    (
        "import simulator\nfrom simulator import *\nprint(sha256(\"a\") % 1000)",
        "499",
    ),
    (
        "print(randint(1, 1000), choice(x), int(random() * 1000))",
        "170 1 164",
    ),
];

/// Idioms that mean something else in Python. They keep their Starlark meaning only if the program
/// is recognised as Starlark: it uses no Python-only feature, and either is a `.star` file or uses
/// something that only Starlark had, such as `struct`.
const IN_STAR_FILES: &[(&str, &str)] = &[
    (
        "print(str([\"a\", (1,), {\"k\": None}]), repr(\"it's\"))",
        "[\"a\", (1,), {\"k\": None}] \"it's\"",
    ),
    ("z = zip(x, x)\nprint(len(list(z)), len(list(z)))", "3 3"),
    (
        "seen = []\nany(seen.append(v) == None for v in x)\nprint(seen)",
        "[3, 1, 2]",
    ),
    (
        "print(sum([0.1] * 10), len(bytes(\"ab\")))",
        "0.9999999999999999 2",
    ),
];

fn line(name: &str, text: &str) -> String {
    let printed = output(name, &format!("{TABLE}{text}"));
    printed
        .unwrap_or_else(|error| panic!("{error}\n{text}"))
        .join("\n")
}

#[test]
fn old_idioms_work_with_or_without_a_file_name() {
    for (text, expected) in ANYWHERE {
        assert_eq!(line("program", text), *expected, "{text}");
        assert_eq!(line("old.star", text), *expected, "{text}");
    }
}

#[test]
fn a_star_file_keeps_starlarks_meaning_until_it_uses_python() {
    for (text, expected) in IN_STAR_FILES {
        assert_eq!(line("old.star", text), *expected, "{text}");
    }
    for (text, expected) in &IN_STAR_FILES[..3] {
        assert_ne!(line("new.py", text), *expected, "{text}");
        assert_eq!(
            line("old.star", &format!("import math\n{text}")),
            line("new.py", text)
        );
    }
}

#[test]
fn fail_ends_a_program_with_its_arguments_as_the_message() {
    let error = output("program", "fail(\"no\", 3)").unwrap_err();
    assert!(error.message.ends_with("fail: no 3"), "{error}");
}
