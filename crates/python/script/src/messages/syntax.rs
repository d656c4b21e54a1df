//! Syntax errors, with advice for the mistakes that beginners and users of other languages make.

use ruff_text_size::TextRange;
use rustpython_compiler::ast::token::TokenKind;
use rustpython_compiler::codegen::error::CodegenError;
use rustpython_compiler::parser::{LexicalErrorType, ParseError, ParseErrorType};
use rustpython_compiler::{CompileError, ParseError as Located};

use super::foreign;
use crate::error::{CodeError, Kind};
use crate::text::{Text, span};

/// Advice for a line with an error that contains this text.
const HABITS: [(&str, &str); 9] = [
    ("=<", "Python has no =<: write <="),
    (
        ">>>",
        "Python has no >>>: for x >>> n, write (x & 0xFFFFFFFF) >> n",
    ),
    ("else if ", "write elif instead of else if"),
    ("&&", "Python has no &&: write and"),
    ("||", "Python has no ||: write or"),
    ("++", "Python has no ++: write x += 1"),
    ("===", "Python has no ===: write =="),
    (
        "=>",
        "Python has no =>: write >= to compare, or lambda x: for a function",
    ),
    ("<>", "Python has no <>: write !="),
];

/// The error for text that the parser refused.
pub fn parse_error(text: &Text, error: &ParseError) -> CodeError {
    if let Some((place, advice)) = foreign::recognise(text) {
        return text.fault(Kind::Syntax, place, format!("SyntaxError: {advice}"));
    }
    let mut place = error.location;
    let converted = CompileError::from_ruff_parse_error(error.clone(), &text.file());
    let message = match converted {
        CompileError::Parse(Located {
            is_unclosed_bracket: true,
            location,
            end_location,
            error,
            ..
        }) => {
            place = text.range(location, end_location);
            error.to_string()
        }
        _ => advice(text, error, &mut place).unwrap_or_else(|| plain(&error.error.to_string())),
    };
    text.fault(Kind::Syntax, place, format!("SyntaxError: {message}"))
}

/// The error for a tree that the compiler refused, such as one with `return` outside a function.
pub fn compile_error(text: &Text, error: &CodegenError) -> CodeError {
    let place = error
        .location
        .map(|at| text.range(at, at))
        .unwrap_or_default();
    let mut message = format!("SyntaxError: {}", plain(&error.error.to_string()));
    if message.ends_with("'await' outside async function") {
        message += ": write async def instead of def";
    } else if message.ends_with("'return' outside function") {
        message += ": indent it, so that it is inside the def";
    }
    text.fault(Kind::Syntax, place, message)
}

/// The parser's own message, in the style of ours.
fn plain(message: &str) -> String {
    let mut letters = message.chars().filter(|letter| *letter != '`').take(200);
    let first = letters.next().map(|first| first.to_ascii_lowercase());
    first.into_iter().chain(letters).collect()
}

fn advice(text: &Text, error: &ParseError, place: &mut TextRange) -> Option<String> {
    let (before, after) = text.split_at(error.location.start());
    let before = before.rsplit('\n').next().unwrap_or_default();
    let after = after.split('\n').next().unwrap_or_default();
    let line = format!("{before}{after}");
    let first_word = line
        .split(|c: char| !c.is_alphanumeric())
        .find(|word| !word.is_empty());
    let code = without_strings(&line);
    if first_word == Some("for") && code.matches(';').count() >= 2 && !code.contains(" in ") {
        return Some(
            "Python has no for with semicolons: to count up to n, write for i in range(n):"
                .to_owned(),
        );
    }
    if let Some((_, advice)) = HABITS.iter().find(|(habit, _)| code.contains(habit)) {
        return Some((*advice).to_owned());
    }
    // If the parser got past the //, it is a division that continues the line above.
    if before.trim().is_empty()
        && after.trim_start().starts_with("//")
        && !matches!(error.error, ParseErrorType::UnexpectedIndentation)
    {
        return Some("a comment begins with #, not //".to_owned());
    }
    if let Some(advice) = foreign_statement(code.trim()) {
        return Some(advice);
    }
    let found = text.part(error.location);
    let advice = match &error.error {
        ParseErrorType::Lexical(LexicalErrorType::UnrecognizedToken { tok }) => {
            *place = span(place.start().to_usize(), tok.len_utf8());
            return strange_character(*tok);
        }
        ParseErrorType::Lexical(LexicalErrorType::UnclosedStringError) => {
            "this string has no closing quote"
        }
        ParseErrorType::Lexical(LexicalErrorType::IndentationError) => {
            "this line's indentation does not match any enclosing block: align it with its \
             neighbours, using spaces rather than tabs"
        }
        _ if found.len() > 1
            && found.starts_with('0')
            && found.bytes().all(|byte| byte.is_ascii_digit()) =>
        {
            "a number cannot begin with 0: remove the leading zero"
        }
        ParseErrorType::UnexpectedIndentation => {
            "unexpected indentation: this line is indented, but no block begins here"
        }
        ParseErrorType::InvalidAssignmentTarget => {
            "cannot assign to this: the left of = must be a variable, as in x = 1, or an element, \
             as in x[0] = 1"
        }
        ParseErrorType::OtherError(message) if message.contains("indented block") => {
            "expected an indented block: indent these lines, or write pass for an empty block"
        }
        _ if found == "=" && matches!(first_word, Some("if" | "elif" | "while")) => {
            "= assigns a value: to compare, write =="
        }
        _ if found == "=" && first_word != Some("def") && before.contains(" if ") => {
            "= assigns a value: to compare, write =="
        }
        _ if is_misnamed_field(before, after) => {
            "a field is written as name=value, without quotes around the name"
        }
        ParseErrorType::PositionalAfterKeywordArgument => {
            "arguments without a name, such as msg, must come before those with one"
        }
        _ if found == "!" => "! is not an operator: write not x, or != for not equal",
        _ if matches!(found, "s" | "ms") && before.trim_end().ends_with(char::is_numeric) => {
            "a number takes no unit: write a time as a plain number of seconds"
        }
        _ if is_number_suffix(before, found) => {
            return Some(format!(
                "a number takes no suffix in Python: remove {found}"
            ));
        }
        _ if before.trim() == "print" => "print needs parentheses: write print(x)",
        _ if before.trim().is_empty() && matches!(found, "else" | "elif") => {
            return Some(format!(
                "this {found} has no matching if: put it directly after the if block, at the same indentation as the if"
            ));
        }
        _ if matches!(found, ")" | "]" | "}") && is_unopened(&line, found) => {
            return Some(format!("this {found} has no matching opening bracket"));
        }
        _ if before.trim() == "def" => "a function needs a name: write def name(key):",
        _ if before.ends_with('.')
            && found.chars().all(char::is_alphabetic)
            && !found.is_empty() =>
        {
            return Some(format!(
                "{found} is a keyword: to read a field of that name, write message[\"{found}\"]"
            ));
        }
        ParseErrorType::ExpectedToken {
            expected,
            found: token,
        } => match (expected, token) {
            (TokenKind::Colon, TokenKind::Newline) => "a : is missing at the end of this line",
            (TokenKind::Lpar, _) if first_word == Some("def") => {
                "a function needs parentheses after its name: write def name(key):"
            }
            (TokenKind::Else, _) => {
                "a conditional expression needs an else: write a if condition else b"
            }
            (TokenKind::Comma, _) => {
                return Some(format!(
                    "a comma or a closing bracket is missing before {found}"
                ));
            }
            _ => return None,
        },
        ParseErrorType::SimpleStatementsOnSameLine => {
            return Some(format!(
                "did not expect {found} here: is an operator, a comma or a line break missing?"
            ));
        }
        ParseErrorType::ExpectedExpression if after.trim().is_empty() => {
            "this line is incomplete: something is missing at the end"
        }
        _ => return None,
    };
    Some(advice.to_owned())
}

/// Advice for a statement that begins or ends as it would in another language.
fn foreign_statement(code: &str) -> Option<String> {
    let is_name =
        |text: &str| !text.is_empty() && text.chars().all(|c| c.is_alphanumeric() || c == '_');
    let (first, rest) = code.split_once(' ').unwrap_or((code, ""));
    let is_name_next = rest.starts_with(char::is_alphabetic);
    let is_header = code.ends_with("):")
        && code.split_once('(').is_some_and(|(name, _)| {
            is_name(name)
                && !matches!(
                    name,
                    "if" | "elif" | "for" | "while" | "def" | "except" | "else"
                )
        });
    Some(match first {
        _ if code.ends_with("--") => "Python has no --: write x -= 1".to_owned(),
        "Def" | "fn" | "func" | "function" if is_name_next => {
            format!("write def instead of {first}")
        }
        "const" | "float" | "int" | "let" | "var" if is_name_next => {
            format!("Python does not declare variables: remove {first}")
        }
        "Class" | "For" | "From" | "If" | "Import" | "Return" | "While" | "Else:" => {
            format!("keywords are in lower case: write {}", first.to_lowercase())
        }
        "elseif" | "elsif" => format!("write elif instead of {first}"),
        "else" if is_name_next && code.ends_with(':') => {
            "else takes no condition: write elif, or just else:".to_owned()
        }
        "def" if rest.starts_with("self.") => {
            "a method's name has no self. before it: write def name(self):".to_owned()
        }
        "import" if rest.contains(" from ") => {
            "the module comes first: write from module import name".to_owned()
        }
        _ if is_header && (code.contains("(self") || code.starts_with("on_")) => {
            "def is missing at the start of this line".to_owned()
        }
        _ => return None,
    })
}

/// Whether an error is at the end of `0xFFFFFFFFL` or `16777619u`.
fn is_number_suffix(before: &str, found: &str) -> bool {
    let suffixes = ["l", "ll", "u", "u32", "u64", "ul", "ull"];
    before.ends_with(|digit: char| digit.is_ascii_hexdigit())
        && suffixes.contains(&found.to_lowercase().as_str())
}

/// Whether an error is at `echo: text` or `"echo"=text` in a call that sends a message.
fn is_misnamed_field(before: &str, after: &str) -> bool {
    let is_sending = [".broadcast(", ".reply(", ".send("]
        .iter()
        .any(|call| before.contains(call));
    let is_quoted = after
        .strip_prefix(['"', '\''])
        .and_then(|rest| rest.split_once(['"', '\'']))
        .is_some_and(|(_, rest)| rest.trim_start().starts_with('='));
    is_sending && (is_quoted || after.starts_with(':') && after.contains(')'))
}

/// A line without its comment and the contents of its strings, where any character is allowed.
pub(super) fn without_strings(line: &str) -> String {
    let (mut code, mut quote, mut letters) = (String::new(), None, line.chars());
    while let Some(letter) = letters.next() {
        match (quote, letter) {
            (None, '#') => break,
            (None, _) => {
                quote = matches!(letter, '"' | '\'').then_some(letter);
                code.push(letter);
            }
            (Some(_), '\\') => drop(letters.next()),
            (Some(open), _) => quote = (letter != open).then_some(open),
        }
    }
    code
}

fn is_unopened(line: &str, closing: &str) -> bool {
    let opening = match closing {
        ")" => '(',
        "]" => '[',
        _ => '{',
    };
    line.matches(closing).count() > line.matches(opening).count()
}

/// Characters that come with text pasted from a document or a web page.
fn strange_character(character: char) -> Option<String> {
    let advice = match character {
        '\u{2018}' | '\u{2019}' | '\u{201c}' | '\u{201d}' => {
            "this is a typographic quote: write \" or '"
        }
        '\u{2013}' | '\u{2014}' | '\u{2212}' => "this is a typographic dash: write -",
        '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{feff}' | '\u{ad}' => {
            "there is an invisible character here: delete it"
        }
        '\u{ff01}'..='\u{ff5e}' => {
            let narrow = char::from_u32(u32::from(character) - 0xfee0)?;
            return Some(format!(
                "{character} is a full-width character: write {narrow}"
            ));
        }
        _ if character.is_whitespace() => {
            "this looks like a space but is a different character: replace it with an ordinary space"
        }
        _ => return None,
    };
    Some(advice.to_owned())
}
