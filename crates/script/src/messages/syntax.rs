//! Faults of the text: what Python's grammar, or this smaller one, does not take.

use super::{SHOWN_CHARS, quoted, shown};
use crate::text::Part;

/// What Python has and this language has not, by the word that begins it.
fn missing_word(word: &str) -> &'static str {
    match word {
        "while" => "while is not supported: write for i in range(1000): and exit with break",
        "class" => "class is not supported: keep values in a dict, or use struct(x=1, y=2)",
        "try" | "except" | "finally" => {
            "try is not supported: check first, as in if key in table: or if n != 0:"
        }
        "raise" => "raise is not supported: write fail(\"what is wrong\")",
        "assert" => "assert is not supported: write if not ok: fail(\"what is wrong\")",
        "import" | "from" => {
            "there is nothing to import: sha256, random, randint, choice, pow and struct are \
             built in. Only import simulator is allowed"
        }
        "is" => "the is operator is not supported: write == (as in x == None)",
        "global" | "nonlocal" => {
            "global is not supported: keep changing state in a dict outside the function, as in \
             state = {\"count\": 0}, and write state[\"count\"] += 1"
        }
        "del" => "del is not supported: write table.pop(key)",
        "with" => "with is not supported: write the statements without it",
        "yield" => "yield is not supported: collect the values in a list and return it",
        "as" => "as is not supported: assign the value with =",
        _ => "async is not supported: write an ordinary function",
    }
}

const NO_FORMAT: &str = "f-strings do not support format specifiers such as :.2f: round the number instead, as in \
     f\"{round(x, 2)}\"";
const NO_EQUALS: &str =
    "f-strings do not support = inside { }: write the name out, as in f\"x = {x}\"";
const NO_SET: &str =
    "sets are not supported: use a list, [1, 2, 3], or a dict: seen = {}, then seen[x] = True";

/// Whether a place is within the { } of an f"..." in its line.
fn is_in_f_string(text: &str, at: usize) -> bool {
    let line = text.get(..at).unwrap_or_default().rsplit('\n').next();
    let Some((before, inside)) = line.and_then(|line| line.rsplit_once('{')) else {
        return false;
    };
    (before.contains("f\"") || before.contains("f'")) && !inside.contains('}')
}

/// The bracket that is open at the end of a text; none if all are closed.
fn open_bracket(text: &str) -> Option<char> {
    let mut closed = 0u32;
    for char in text.chars().rev() {
        match (char, closed) {
            (')' | ']' | '}', _) => closed += 1,
            ('(' | '[' | '{', 0) => return Some(char),
            ('(' | '[' | '{', _) => closed -= 1,
            _ => {}
        }
    }
    None
}

/// Where it is wrong, and how.
pub fn say(text: &str, part: Part, said: &str) -> (Part, String) {
    let said = said.strip_prefix("Parse error: ").unwrap_or(said);
    let named = quoted(said);
    let first = named.first().copied().unwrap_or_default();
    let here = |message: &str| (part, message.to_owned());
    if said.starts_with("cannot use reserved keyword") {
        return (reserved(text, part, first), missing_word(first).into());
    }
    if said.starts_with("invalid input") {
        return (part, invalid(text, part, first));
    }
    if said.contains("unfinished string literal") {
        return here("this string has no closing quote on its line");
    }
    if said.contains("string escape") {
        return here("invalid escape sequence: use one such as \\n, or write \\\\ for a backslash");
    }
    if said.contains("incorrect indentation") {
        let message = "this line's indentation does not match any enclosing block: align it with its \
             neighbours, using spaces rather than tabs";
        let line = text.get(..part.end).and_then(|before| before.rfind('\n'));
        let begin = line
            .map_or(part.begin, |newline| newline + 1)
            .max(part.begin);
        return (Part { begin, ..part }, message.into());
    }
    if said.contains("tabs are not allowed") {
        return here("tabs are not allowed: indent with spaces");
    }
    if is_in_f_string(text, part.begin) {
        let rest = text.get(part.begin..).unwrap_or_default();
        let before = text.get(..part.begin).unwrap_or_default();
        if rest.starts_with(':') || before.ends_with(':') {
            return here(NO_FORMAT);
        }
        if rest.starts_with('=') && !rest.starts_with("==") {
            return here(NO_EQUALS);
        }
    }
    if said.contains("cannot have leading 0") {
        return here("a number cannot begin with 0: remove the leading zero");
    }
    if said.contains("f-string") {
        return here(
            "in an f-string, each { needs an expression and a }: write f\"{name}\", or {{ for a \
             literal brace",
        );
    }
    if said.contains("not associative") {
        return here("comparisons cannot be chained: write a < b and b < c");
    }
    if let Some(rest) = said.strip_prefix("unexpected ") {
        let (found, expected) = rest.split_once(", expected ").unwrap_or((rest, ""));
        return unexpected(text, part, found, expected);
    }
    if said.contains("`return` cannot") {
        return here("return is only allowed inside a function: indent it under a def");
    }
    if said.contains("`break` cannot") || said.contains("`continue` cannot") {
        return (part, format!("{first} is only allowed inside a for loop"));
    }
    if said.contains("`load`") {
        return here("there is nothing to load");
    }
    if said.contains("duplicated parameter") {
        return here("two parameters have this name: rename one");
    }
    if said.contains("positional parameter after non positional") || said.contains("default") {
        return here("parameters without a default value must come before those with one");
    }
    if said.contains("not allowed") || said.contains("assign") {
        return here(
            "cannot assign to this: the left of = must be a variable, as in x = 1, or an \
             element, as in x[0] = 1",
        );
    }
    if said.contains("trailing comma") || said.contains("tuple") {
        return here("this line ends with a comma: remove it");
    }
    (part, shown(said, 120))
}

/// A reserved word's own place: the lexer may name more than the word.
fn reserved(text: &str, part: Part, word: &str) -> Part {
    let around = text.get(part.begin..part.end).unwrap_or_default();
    match around.find(word) {
        Some(at) => Part {
            begin: part.begin + at,
            end: part.begin + at + word.len(),
        },
        None => part,
    }
}

fn invalid(text: &str, part: Part, input: &str) -> String {
    let rest = text.get(part.begin..).unwrap_or_default();
    let input = match input {
        "" => rest.get(..1).unwrap_or_default(),
        input => input,
    };
    match input.chars().next() {
        Some('!') => "! is not an operator: write not x, or != for not equal".into(),
        Some('@') => "decorators (@) are not supported: remove this line".into(),
        Some('$' | '?') => format!("{input} is not valid here"),
        Some('“' | '”' | '„' | '‘' | '’' | '´' | '«' | '»') => {
            "this is a typographic quote: write \" or '".into()
        }
        Some('–' | '—' | '−') => "this is a typographic dash: write -".into(),
        Some('\t') => "tabs are not allowed: indent with spaces".into(),
        // What comes along with a program copied from a web page or a document.
        Some('\u{a0}' | '\u{2000}'..='\u{200a}' | '\u{202f}' | '\u{3000}') => {
            "this looks like a space but is a different character: replace it with an ordinary \
             space"
                .into()
        }
        Some('\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{feff}') => {
            "there is an invisible character here: delete it".into()
        }
        // Full-width forms, which keyboards for Chinese and Japanese write.
        Some(wide @ '\u{ff01}'..='\u{ff5e}') => {
            let plain = char::from_u32(wide as u32 - 0xfee0).unwrap_or(wide);
            format!("{wide} is a full-width character: write {plain}")
        }
        Some(wide @ ('。' | '、')) => {
            let plain = if wide == '。' { '.' } else { ',' };
            format!("{wide} is a full-width character: write {plain}")
        }
        Some(digit) if digit.is_ascii_digit() => "this is not a valid number".into(),
        _ => format!("{} is not valid here", shown(input, SHOWN_CHARS)),
    }
}

/// The word of a token, as the parser names it: "symbol ':'" is ":".
fn word(token: &str) -> &str {
    match token.split_once('\'') {
        Some((_, rest)) => rest.strip_suffix('\'').unwrap_or(rest),
        None => token,
    }
}

fn unexpected(text: &str, part: Part, found: &str, expected: &str) -> (Part, String) {
    let before = text.get(..part.begin).unwrap_or_default();
    let line_start = before.rfind('\n').map_or(0, |newline| newline + 1);
    let line_before = before.get(line_start..).unwrap_or_default();
    let first_word = line_before.split_whitespace().next().unwrap_or_default();
    let last = line_before.trim_end().chars().last();
    let at_end = found == "new line" || found.starts_with("end of");
    // The end of a line is no place to look at: what stands before it is.
    let end_of_line = Part {
        begin: line_start + line_before.trim_end().len(),
        end: line_start + line_before.trim_end().len(),
    };
    let place = if at_end && !line_before.trim().is_empty() {
        end_of_line
    } else {
        part
    };
    let wanted = word(expected);
    let token = word(found);
    let head = matches!(first_word, "if" | "elif" | "for" | "def" | "else" | "else:");
    let message = match (token, wanted) {
        ("," | "}" | "for", ":") if open_bracket(before) == Some('{') => NO_SET.into(),
        (":", _)
            if text
                .get(part.begin..)
                .is_some_and(|rest| rest.starts_with(":=")) =>
        {
            ":= is not supported: assign the variable on a separate line".into()
        }
        ("if", ":") if first_word == "else" => "write elif instead of else if".into(),
        ("=", ":") if head => "= assigns a value: to compare, write ==".into(),
        ("=", _) if head => "= assigns a value: to compare, write ==".into(),
        ("=", ")" | "," | "]" | "}") => "= assigns a value: to compare, write ==".into(),
        ("=", _) => {
            "assignments cannot be chained: write y = 1, then x = y on the next line".into()
        }
        ("**", _) => "** is not supported: write pow(x, y)".into(),
        ("&", _) if last == Some('&') => "&& is not supported: write and".into(),
        ("|", _) if last == Some('|') => "|| is not supported: write or".into(),
        (_, "new indentation block") => {
            "expected an indented block: indent these lines, or write pass for an empty block"
                .into()
        }
        ("new indentation block", _) => {
            "unexpected indentation: this line is indented, but no block begins here".into()
        }
        ("for", ")" | ",") => {
            "generator expressions are not supported: add [ ], as in sum([f(x) for x in list])"
                .into()
        }
        ("else" | "elif", _) => format!(
            "this {token} has no matching if: put it directly after the if block, at the same \
             indentation as the if"
        ),
        (_, ":") if head => format!(
            "a : is missing at the end of this line: {} ...:",
            first_word.trim_end_matches(':')
        ),
        (_, "else") => "a conditional expression needs an else: write a if condition else b".into(),
        (_, "in") => "this for loop is missing its in: write for x in list:".into(),
        (_, "(") if first_word == "def" => {
            "a function needs parentheses after its name: write def name(key):".into()
        }
        (_, "identifier") if first_word == "def" => {
            "a function needs a name: write def name(key):".into()
        }
        (_, "identifier") if last == Some('.') => "a name is missing after the .".into(),
        (_, "expression")
            if at_end && matches!(last, Some('+')) && line_before.trim_end().ends_with("++") =>
        {
            "++ is not supported: write x += 1".into()
        }
        (_, "expression") if at_end && line_before.trim_end().ends_with("--") => {
            "-- is not supported: write x -= 1".into()
        }
        (_, "expression") if at_end => {
            "this line is incomplete: something is missing at the end".into()
        }
        (_, "expression") => format!("did not expect {} here", named(found)),
        _ if found.starts_with("string literal") && first_word == "print" => {
            "print needs parentheses: write print(x)".into()
        }
        _ if found.starts_with("identifier") && first_word == "print" => {
            "print needs parentheses: write print(x)".into()
        }
        _ if found.starts_with("string literal") || found.starts_with("f-string start") => {
            "a + or a comma is missing before this string".into()
        }
        (":", "new line") => {
            "unexpected colon: remove it, or check the spelling of the keyword (if, for, def or \
             else)"
                .into()
        }
        (_, "new line") => format!(
            "did not expect {} here: is an operator, a comma or a line break missing before it",
            named(found)
        ),
        (_, ")" | "]" | "}") => format!("a comma or a {wanted} is missing before {}", named(found)),
        _ if at_end => "this line is incomplete: something is missing at the end".into(),
        _ => format!("did not expect {} here", named(found)),
    };
    (place, message)
}

/// How a token is named in a sentence.
fn named(found: &str) -> String {
    match found {
        "new line" => "the end of the line".into(),
        "end of indentation block" | "end of file" => "the end of the block".into(),
        _ => shown(word(found), SHOWN_CHARS),
    }
}
