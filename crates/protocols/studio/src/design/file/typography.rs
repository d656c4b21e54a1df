//! Undoes what word processors, chat programs and web pages do to pasted text.

const DOUBLE_QUOTES: &[char] = &['"', '“', '”', '„', '«', '»'];
const SINGLE_QUOTES: &[char] = &['\'', '‘', '’', '‚'];

/// The same lines with plain spaces, straight quotes around values, and no Markdown fence.
pub(super) fn plain(text: &str) -> String {
    let text = text
        .replace(['\u{a0}', '\u{2009}', '\u{202f}', '\u{3000}'], " ")
        .replace(['\u{200b}', '\u{feff}', '\u{1a}'], "");
    let plain_line = |line: &str| match line.trim_start() {
        start if start.starts_with("```") => String::new(),
        start if start.starts_with('#') => line.to_owned(),
        _ => straighten_quotes(line).unwrap_or_else(|| line.to_owned()),
    };
    text.lines().map(|line| plain_line(line) + "\n").collect()
}

/// Replaces the typographic quotes around the value of a `key = value` line with straight ones.
/// Only the outer quotes change, so that "Ann’s shop" keeps its apostrophe.
fn straighten_quotes(line: &str) -> Option<String> {
    let (key, value) = line.split_once('=')?;
    [DOUBLE_QUOTES, SINGLE_QUOTES]
        .into_iter()
        .find_map(|quotes| {
            let value = value.trim_start().strip_prefix(quotes)?;
            value.match_indices(quotes).find_map(|(end, closing)| {
                let inside = &value[..end];
                let rest = &value[end + closing.len()..];
                let is_last = matches!(rest.trim_start().chars().next(), None | Some('#'));
                is_last.then(|| format!("{key}= {0}{inside}{0}{rest}", quotes[0]))
            })
        })
}
