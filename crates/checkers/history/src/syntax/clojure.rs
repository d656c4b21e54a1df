//! Rewrites forms that Clojure prints but the EDN parser refuses. Such forms turn up in the errors
//! that Jepsen records, and should not make a whole history unreadable.

/// The text in plain EDN, with every form on its original line.
///
/// `5N` and `1.5M` lose their suffix, `##Inf` and `##NaN` become symbols, a regular expression
/// becomes a string, and an escape such as `\b` becomes those two characters.
pub fn simplified(text: &str) -> String {
    let mut plain = String::with_capacity(text.len());
    let mut rest = text;
    while let Some(first) = rest.chars().next() {
        let length = match first {
            '"' => {
                rest = copy_string(rest, &mut plain);
                continue;
            }
            '#' if rest[1..].starts_with(['"', '#']) => {
                rest = rest.trim_start_matches('#');
                continue;
            }
            ';' => rest.find('\n').unwrap_or(rest.len()),
            // A character literal, which may be a quote or a semicolon.
            '\\' => rest.chars().take(2).map(char::len_utf8).sum(),
            _ if ends_token(first) => first.len_utf8(),
            _ => rest.find(ends_token).unwrap_or(rest.len()),
        };
        let token;
        (token, rest) = rest.split_at(length);
        plain += (token.strip_suffix(['N', 'M']))
            .filter(|number| number.parse::<f64>().is_ok())
            .unwrap_or(token);
    }
    plain
}

fn ends_token(character: char) -> bool {
    character.is_whitespace() || "{}[]()\",;\\".contains(character)
}

/// Copies the string literal at the start of `text`, and returns the rest.
fn copy_string<'a>(text: &'a str, plain: &mut String) -> &'a str {
    plain.push('"');
    let mut characters = text[1..].chars();
    let mut is_escaped = false;
    for character in characters.by_ref() {
        if is_escaped && !"trn\\\"".contains(character) {
            plain.push('\\');
        }
        plain.push(character);
        if character == '"' && !is_escaped {
            break;
        }
        is_escaped = character == '\\' && !is_escaped;
    }
    characters.as_str()
}
