//! Syntax errors, with advice for the mistakes that beginners and users of other languages make.

use ruff_text_size::TextRange;
use rustpython_compiler::ast::token::TokenKind;
use rustpython_compiler::codegen::error::CodegenError;
use rustpython_compiler::parser::{self, LexicalErrorType, ParseError, ParseErrorType};
use rustpython_compiler::{CompileError, ParseError as Located};

use super::foreign;
use crate::error::{CodeError, Kind};
use crate::text::{Text, span};

/// Syntax from other languages. Each entry has the foreign text, a replacement and the advice. The
/// advice is given only if the line parses with the replacement.
const HABITS: [(&str, &str, &str); 10] = [
    ("=<", "<=", "Python has no =<: write <="),
    (
        ">>>",
        "% 1 >>",
        "Python has no >>>: for x >>> n, write (x & 0xFFFFFFFF) >> n",
    ),
    ("else if ", "elif ", "write elif instead of else if"),
    ("&&", " and ", "Python has no &&: write and"),
    ("||", " or ", "Python has no ||: write or"),
    ("++", " += 1", "Python has no ++: write x += 1"),
    ("===", "==", "Python has no ===: write =="),
    ("!==", "!=", "Python has no !==: write !="),
    (
        "=>",
        ">=",
        "Python has no =>: write >= to compare, or lambda x: for a function",
    ),
    ("<>", "!=", "Python has no <>: write !="),
];
const KEYWORDS: &str = "and as assert async await break class continue def del elif else except \
    finally for from global if import in is lambda nonlocal not or pass raise return try while with yield";

/// The error for text that the parser refused.
pub fn parse_error(text: &Text, error: &ParseError) -> CodeError {
    if let Some((place, advice)) = foreign::recognise(text) {
        return text.fault(Kind::Syntax, place, format!("SyntaxError: {advice}"));
    }
    if let Some(advice) = mixed_indentation(text, error) {
        return text.fault(
            Kind::Syntax,
            error.location,
            format!("SyntaxError: {advice}"),
        );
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
        _ => advice(text, error, &mut place).unwrap_or_else(|| restyled(&error.error.to_string())),
    };
    text.fault(Kind::Syntax, place, format!("SyntaxError: {message}"))
}

/// The error for a tree that the compiler refused, such as one with `return` outside a function.
pub fn compile_error(text: &Text, error: &CodegenError) -> CodeError {
    let place = error
        .location
        .map(|at| text.range(at, at))
        .unwrap_or_default();
    let mut message = format!("SyntaxError: {}", restyled(&error.error.to_string()));
    let (before, _) = text.split_at(place.start());
    let line = before.rsplit('\n').next().unwrap_or_default();
    if message.ends_with("'await' outside async function") && !line.contains("lambda") {
        message += ": write async def instead of def";
    } else if message.ends_with("'return' outside function") && before.contains("def ") {
        message += ": indent it, so that it is inside the def";
    }
    text.fault(Kind::Syntax, place, message)
}

/// The parser's own message, in the style of ours.
fn restyled(message: &str) -> String {
    let mut letters = message.chars().filter(|letter| *letter != '`').take(200);
    let first = letters.next().map(|first| first.to_ascii_lowercase());
    first.into_iter().chain(letters).collect()
}

/// Whether an edited program parses beyond the line at which the original failed.
fn gets_further(edited: &str, text: &Text, error: &ParseError) -> bool {
    // Parsing directly is safe: edits add hardly any brackets, so the original's check on nesting
    // depth still holds.
    parser::parse_module(edited).err().is_none_or(|other| {
        let before = edited.get(..other.location.start().to_usize());
        let line = before.map_or(0, |before| before.split('\n').count());
        line > text.place(error.location.start()).0 as usize
    })
}

/// Advice for an indentation that only looks right, because some lines have tabs and others spaces.
fn mixed_indentation(text: &Text, error: &ParseError) -> Option<String> {
    let is_about_indentation = match &error.error {
        ParseErrorType::Lexical(LexicalErrorType::IndentationError)
        | ParseErrorType::UnexpectedIndentation => true,
        ParseErrorType::OtherError(message) => message.contains("indented block"),
        _ => false,
    };
    let margin = |line: &str| line.len() - line.trim_start_matches([' ', '\t']).len();
    let lines: Vec<_> = text.as_str().split('\n').collect();
    let error_line = text.place(error.location.start()).0 as usize - 1;
    let latest_with = |blank| {
        let has = |line: &&str| {
            line[..margin(line)].contains(blank) && !without_strings(line).trim().is_empty()
        };
        lines.get(..=error_line)?.iter().rposition(has)
    };
    let (tabs, spaces) = (latest_with('\t')?, latest_with(' ')?);
    if !is_about_indentation {
        return None;
    }
    let expanded = |width: &usize| {
        let expand = |line: &&str| {
            let (indentation, code) = line.split_at(margin(line));
            indentation.replace('\t', &" ".repeat(*width)) + code
        };
        lines.iter().map(expand).collect::<Vec<_>>().join("\n")
    };
    let width = [4, 8, 2]
        .into_iter()
        .find(|width| gets_further(&expanded(width), text, error));
    let problem = if tabs == spaces {
        format!("line {} is indented with both tabs and spaces", tabs + 1)
    } else {
        format!(
            "line {} is indented with tabs, but line {} with spaces",
            tabs + 1,
            spaces + 1
        )
    };
    match width {
        Some(width) => Some(format!(
            "{problem}: replace each tab at the start of a line with {width} spaces"
        )),
        None => (tabs.min(spaces) + 1 >= error_line)
            .then(|| format!("{problem}: use only spaces, and align this line with its block")),
    }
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
    let start = error.location.start().to_usize() - before.len();
    let works = |new: String| {
        let source = text.as_str();
        let edited = [&source[..start], &new, &source[start + line.len()..]].concat();
        gets_further(&edited, text, error)
    };
    let found = text.part(error.location);
    let works_with = |new: &str| {
        (after.strip_prefix(found)).is_some_and(|rest| works(format!("{before}{new}{rest}")))
    };
    // A line may have several habits, so they are tried together.
    let habits = || HABITS.iter().filter(|(habit, ..)| code.contains(habit));
    let is_at_error = |habit: &str| {
        line.match_indices(habit)
            .any(|(at, _)| (at..=at + habit.len() + 1).contains(&before.len()))
    };
    if let Some((.., advice)) = habits().find(|(habit, ..)| is_at_error(habit))
        && let repaired = habits().fold(line.clone(), |line, (habit, replacement, _)| {
            line.replace(habit, replacement)
        })
        && (works(repaired.clone())
            || works(repaired.trim_end().trim_end_matches('{').to_owned() + ":"))
    {
        return Some((*advice).to_owned());
    }
    // Take a leading `//` for a comment only if the error is at the `//` itself. If the parser got
    // past it, it is a floor division that continues the line above.
    if before.trim().is_empty()
        && after.trim_start().starts_with("//")
        && !matches!(error.error, ParseErrorType::UnexpectedIndentation)
    {
        return Some("a comment begins with #, not //".to_owned());
    }
    if let Some(advice) =
        foreign_statement(code.trim(), &|old, new| works(line.replacen(old, new, 1)))
    {
        return Some(advice);
    }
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
             neighbours"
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
        _ if found == "="
            && (matches!(first_word, Some("if" | "elif" | "while")) || before.contains(" if "))
            && works_with("==") =>
        {
            "= assigns a value: to compare, write =="
        }
        _ if is_misnamed_field(before, after) => {
            "a field is written as name=value, without quotes around the name"
        }
        ParseErrorType::PositionalAfterKeywordArgument => {
            "arguments without a name, such as msg, must come before those with one"
        }
        _ if found == "!" && (works_with(" not ") || works_with("!=")) => {
            "! is not an operator: write not x, or != for not equal"
        }
        _ if matches!(found, "s" | "ms") && ends_in_number(before.trim_end()) && works_with("") => {
            "a number takes no unit: write a time as a plain number of seconds"
        }
        _ if is_number_suffix(before, found) && ends_in_number(before) => {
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
        _ if matches!(found, ")" | "]" | "}")
            && is_unopened(text.split_at(error.location.end()).0, found) =>
        {
            return Some(format!("this {found} has no matching opening bracket"));
        }
        _ if before.trim() == "def" => "a function needs a name: write def name(key):",
        _ if before.ends_with('.')
            && KEYWORDS.split(' ').any(|keyword| keyword == found)
            && works_with("field") =>
        {
            return Some(format!(
                "{found} is a keyword: to read a field of that name, write message[\"{found}\"]"
            ));
        }
        ParseErrorType::ExpectedToken {
            expected,
            found: token,
        } => match (expected, token) {
            (TokenKind::Colon, TokenKind::Newline) if !is_continued(text, error) => {
                "a : is missing at the end of this line"
            }
            (TokenKind::Lpar, _) if first_word == Some("def") && !code.contains('(') => {
                "a function needs parentheses after its name: write def name(key):"
            }
            (TokenKind::Else, _) => {
                "a conditional expression needs an else: write a if condition else b"
            }
            (TokenKind::Comma, _)
                if [",", "+", ")", "]", "}"]
                    .iter()
                    .any(|missing| works_with(&format!("{missing} {found}")))
                    || before.trim().is_empty() =>
            {
                return Some(format!(
                    "a comma, an operator or a closing bracket is missing before {found}"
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

/// Whether the line after an error's goes on with its condition.
fn is_continued(text: &Text, error: &ParseError) -> bool {
    let rest = text.split_at(error.location.end()).1.trim_start();
    rest.starts_with("and ") || rest.starts_with("or ")
}

/// Whether code ends in a number, rather than in a name such as `n1`.
fn ends_in_number(code: &str) -> bool {
    let word = code
        .rsplit(|letter: char| !letter.is_alphanumeric() && letter != '_')
        .next();
    word.is_some_and(|word| word.starts_with(char::is_numeric))
}

/// Advice for a statement that begins or ends as it would in another language. `works` says whether
/// the line parses with one text in place of another.
fn foreign_statement(code: &str, works: &dyn Fn(&str, &str) -> bool) -> Option<String> {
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
        _ if code.ends_with("--") && works("--", " -= 1") => {
            "Python has no --: write x -= 1".to_owned()
        }
        "Def" | "fn" | "func" | "function" if is_name_next && code.contains('(') => {
            format!("write def instead of {first}")
        }
        "const" | "float" | "int" | "let" | "var" if is_name_next && code.contains('=') => {
            format!("Python does not declare variables: remove {first}")
        }
        "Class" | "For" | "From" | "If" | "Import" | "Return" | "While" | "Else:"
            if works(first, &first.to_lowercase()) =>
        {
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
        _ if is_header
            && (code.contains("(self") || code.starts_with("on_"))
            && works(first, &format!("def {first}")) =>
        {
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
    let mut code = String::new();
    let mut quote = None;
    let mut letters = line.chars();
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

/// Whether a program, up to a closing bracket, has too few opening ones.
fn is_unopened(program: &str, closing: &str) -> bool {
    let outside = |text: &str, quotes: &str| -> String { text.split(quotes).step_by(2).collect() };
    let program = outside(&outside(program, "\"\"\""), "'''");
    let code: String = program.lines().map(without_strings).collect();
    let opening = match closing {
        ")" => '(',
        "]" => '[',
        _ => '{',
    };
    code.matches(closing).count() > code.matches(opening).count()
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
