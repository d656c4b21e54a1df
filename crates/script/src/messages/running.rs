//! Faults of a running program.

use starlark::values::Heap;
use starlark::values::dict::AllocDict;
use starlark::values::list::AllocList;

use super::{SHOWN_CHARS, quoted, shown};
use crate::text::with_article;

/// Methods that a message lists, at most.
const LISTED: usize = 12;

const FORMAT: &str =
    "this format string does not match its arguments: try an f-string, as in f\"{x}\"";

/// What is wrong, from what Starlark said and the code at that place.
pub fn say(said: &str, code: &str) -> String {
    let named = quoted(said);
    let part = |index: usize| named.get(index).copied().unwrap_or_default();
    let short = |index: usize| shown(part(index), SHOWN_CHARS);
    if said.starts_with("Object of type") {
        return no_field(part(0), part(1), &[]);
    }
    if said.starts_with("Operation") && said.contains("not supported for types") {
        return operation(part(0), part(1), part(2));
    }
    if said.starts_with("Operation") {
        return not_supported(part(0), part(1));
    }
    if said.contains("ivision by zero") || said.contains("divide by zero") {
        return "division by zero: check first with if n != 0:".into();
    }
    if said.contains("odulo by zero") {
        return "modulo by zero: check first with if n != 0:".into();
    }
    if said.starts_with("Key") {
        return format!(
            "this dict has no key {}: check first with if key in table:, or write table.get(key, \
             0)",
            short(0)
        );
    }
    if said.starts_with("Index") {
        return format!(
            "index {} is out of range: the first element is [0] and the last is [len(x) - 1]",
            short(0)
        );
    }
    if said.contains("referenced before assignment") {
        let name = part(0);
        let name = name
            .strip_prefix(crate::emit::HIDDEN)
            .filter(|rest| rest.starts_with('_'))
            .unwrap_or(name);
        return format!(
            "{name} is used before it is assigned. A function cannot reassign an outer variable: \
             keep changing state in a dict, as in state = {{\"{name}\": 0}} and \
             state[\"{name}\"] += 1"
        );
    }
    if said.contains("Immutable") {
        return "this value is immutable".into();
    }
    if said.contains("mutates an iterable") {
        return "a list cannot be modified while you loop over it: loop over list(x) instead"
            .into();
    }
    if said.contains("not hashable") {
        return "dict keys must be strings, numbers or tuples of them".into();
    }
    if let Some(counts) = said.strip_prefix("Unpacked ") {
        let mut numbers = counts
            .split(|c: char| !c.is_ascii_digit())
            .filter(|n| !n.is_empty());
        let (got, wanted) = (numbers.next().unwrap_or("?"), numbers.next().unwrap_or("?"));
        return format!("cannot unpack {got} values into {wanted} variables");
    }
    if let Some(message) = arguments(said, &named, code) {
        return message;
    }
    if let Some((_, got)) = said.split_once(": expected string or bytes, got '") {
        let got = with_article(got.trim_end_matches('\''));
        return format!("expected a string, not {got}");
    }
    if let Some(("ord()", given)) = said.split_once(": ") {
        let given = given.trim_end_matches(" is not a single character string");
        return format!(
            "ord() takes one character, not {given}: use text[0] for the first character"
        );
    }
    if said.contains("not callable") {
        return "this is not a function, so it cannot be called".into();
    }
    if said.contains("format") || said.contains("Format") {
        return FORMAT.into();
    }
    if said.starts_with("Type of parameter") || said.starts_with("Expected") {
        return format!("wrong argument type: {}", shown(said, 100));
    }
    if said.contains("Too many recursion levels") {
        return "this is nested too deeply".into();
    }
    if said.contains("Negative") {
        return "a shift count cannot be negative".into();
    }
    shown(said, 160)
}

/// What a learner is told of `x.name` where x has no such field; `own` are those it has, if
/// they are not the same for all of its kind.
pub fn no_field(kind: &str, name: &str, own: &[String]) -> String {
    let owner = with_article(kind);
    if let Some(instead) = instead(kind, name) {
        return format!("{owner} has no .{name}: {instead}");
    }
    let names = match own {
        [] => fields(kind),
        own => own.to_vec(),
    };
    if let Some(near) = nearest(name, names.iter().map(String::as_str)) {
        return format!("{owner} has no .{name}: did you mean .{near}?");
    }
    if matches!(kind, "function" | "native_function") {
        return format!("{owner} has no .{name}: call it directly, as in random()");
    }
    if names.is_empty() {
        return format!("{owner} has no .{name}");
    }
    let more = if names.len() > LISTED { ", ..." } else { "" };
    let listed = names[..names.len().min(LISTED)].join(", ");
    format!("{owner} has no .{name}; it has {listed}{more}")
}

/// What to write instead of a method that Python has.
fn instead(kind: &str, name: &str) -> Option<&'static str> {
    Some(match (kind, name) {
        ("string", "encode") => {
            "loop over the characters with for letter in key:, and use ord(letter) to get each \
             one's code"
        }
        ("string", "zfill" | "rjust" | "ljust" | "center") => {
            "add the padding yourself, as in \" \" * 3 + text"
        }
        ("string", "isnumeric" | "isdecimal") => "write text.isdigit()",
        ("list", "sort") => "write names = sorted(names)",
        ("list", "copy") => "write list(x)",
        ("list", "reverse") => "write names = names[::-1]",
        ("dict", "copy") => "write dict(x)",
        _ => return None,
    })
}

/// The names that follow the dot of a value of this type.
fn fields(kind: &str) -> Vec<String> {
    // What learners need most comes first.
    let first: &[&str] = match kind {
        "string" => &[
            "elems",
            "split",
            "join",
            "find",
            "startswith",
            "upper",
            "lower",
            "strip",
        ],
        "list" => &["append", "pop", "insert", "index"],
        "dict" => &["get", "items", "keys", "values"],
        _ => return Vec::new(),
    };
    let all = Heap::temp(|heap| match kind {
        "string" => heap.alloc("").dir_attr(),
        "list" => heap.alloc(AllocList::EMPTY).dir_attr(),
        _ => heap.alloc(AllocDict::EMPTY).dir_attr(),
    });
    let rest = all
        .into_iter()
        .filter(|name| !first.contains(&name.as_str()));
    first
        .iter()
        .map(|name| name.to_string())
        .chain(rest)
        .collect()
}

/// The name that is most likely meant.
pub fn nearest<'a>(name: &str, names: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    let far = if name.chars().count() <= 3 { 1 } else { 2 };
    names
        .map(|known| (strsim::damerau_levenshtein(name, known), known))
        .filter(|(distance, _)| *distance <= far)
        .min()
        .map(|(_, known)| known)
}

fn operation(sign: &str, left: &str, right: &str) -> String {
    let (one, other) = (with_article(left), with_article(right));
    let is_text = |kind: &str| kind == "string";
    match sign {
        "+" if is_text(left) || is_text(right) => {
            let number = "use ord(letter) to get a character's code";
            format!(
                "cannot add {one} and {other}: {number}, or str(x) or f\"{{x}}\" to make both \
                 strings"
            )
        }
        "in" => format!("{one} cannot be looked up in {other}"),
        "compare" | "cmp()" | "<" | ">" => format!("{one} cannot be compared with {other}"),
        "[]" => format!("{one} cannot be indexed by {other}"),
        _ if left == "NoneType" || right == "NoneType" => {
            format!("{one} {sign} {other}: one side is None; is a function missing its return?")
        }
        _ => format!("{one} {sign} {other} is not supported"),
    }
}

fn not_supported(what: &str, kind: &str) -> String {
    let owner = with_article(kind);
    match what {
        "(iter)" | "iterate" => match kind {
            "string" => "cannot loop over a string: write for c in text.elems():".into(),
            "int" => "cannot loop over an integer: write for i in range(n):".into(),
            _ => format!("cannot loop over {owner}"),
        },
        "call()" => format!("{owner} is not a function, so it cannot be called"),
        "len" | "len()" | "length" => {
            format!("{owner} has no length: len() takes a string, a list or a dict")
        }
        "[]" => format!("{owner} cannot be indexed: [ ] needs a list, a string or a dict"),
        "[] =" | "[]=" => format!("an element of {owner} cannot be changed"),
        "[::]" => format!("{owner} cannot be sliced: [a:b] needs a list or a string"),
        _ if what.starts_with('.') && what.ends_with('=') => {
            format!("a field of {owner} cannot be changed: keep changing state in a dict")
        }
        _ if what.starts_with('.') => format!("{owner} has no {what}"),
        _ if what.starts_with("format") => FORMAT.into(),
        _ => format!("{owner} does not support {what}"),
    }
}

/// Calls with too many or too few values.
fn arguments(said: &str, named: &[&str], code: &str) -> Option<String> {
    let first = named.first().copied().unwrap_or_default();
    let function = code.split('(').next().unwrap_or_default().trim();
    let call = |fallback: &str| match function.is_empty() || function.contains('\n') {
        true => fallback.to_owned(),
        false => format!("{}()", shown(function, SHOWN_CHARS)),
    };
    if said.starts_with("Missing") && said.contains("parameter") {
        return Some(format!(
            "{} is missing the argument {first}",
            call(super::THIS_CALL)
        ));
    }
    if said.contains("extra positional argument") {
        let count = said.split_whitespace().nth(1).unwrap_or("some");
        return Some(format!(
            "{} was given too many arguments ({count} extra)",
            call(super::THIS_CALL)
        ));
    }
    if said.contains("extra named parameter") {
        return Some(format!(
            "{} has no parameter named {first}",
            call(super::THIS_CALL)
        ));
    }
    if said.contains("occurs more than once") {
        return Some(format!("the argument {first} is given twice"));
    }
    if said.contains("Wrong number of positional") {
        return Some(format!(
            "{} was given the wrong number of arguments",
            call(super::THIS_CALL)
        ));
    }
    None
}
