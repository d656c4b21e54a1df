//! The HTML of a question and its feedback in a learning platform.

use faultline_view::svg::escaped;

use super::pool::Item;

/// Character pairs that learning platforms interpret even in escaped text: MathJax's delimiters,
/// Moodle's `@@PLUGINFILE@@`, and the row of underscores that Moodle replaces with the answer box.
const TRIGGERS: [[char; 2]; 5] = [['$', '$'], ['\\', '('], ['\\', '['], ['@', '@'], ['_', '_']];

/// Converts plain text to HTML. Each of the `TRIGGERS` is split by a `<span>`, because MathJax
/// would still recognise it if it were written as entities.
fn to_html(plain: &str) -> String {
    let (mut html, mut previous) = (String::new(), ' ');
    for character in escaped(plain).chars() {
        if TRIGGERS.contains(&[previous, character]) {
            html += &format!("<span>{character}</span>");
        } else {
            html.push(character);
        }
        previous = character;
    }
    html
}

/// Wraps text in a paragraph. The `dir` attribute sets the direction of Arabic, and also keeps
/// Canvas from taking the HTML for plain text.
pub fn paragraph(plain: &str) -> String {
    format!("<p dir=\"auto\">{}</p>", to_html(plain))
}

/// The question and its picture, which the platform finds at `source`.
pub fn question(item: &Item, source: &str) -> String {
    // Neither platform accepts a number that is followed by a word.
    let instruction = match item.unit.as_deref() {
        None => String::new(),
        Some("") => paragraph("Type only the number."),
        Some(unit) => paragraph(&format!("Type only the number, without its unit ({unit}).")),
    };
    format!(
        "{}<p><img src=\"{source}\" alt=\"{}\" width=\"{}\" \
         style=\"max-width: 100%; height: auto;\"></p>{instruction}",
        paragraph(&item.ask),
        escaped(&item.picture.alt_text),
        item.picture.width
    )
}

/// The feedback on any answer.
pub fn solution(item: &Item) -> String {
    let link = escaped(&item.link);
    // Without `--site`, the link is only a URL fragment, which would lead to the learning
    // platform's own page. So show it as text.
    let run = if link.starts_with('#') {
        format!("To watch the run, add <code>{link}</code> to the address of your Faultline site.")
    } else {
        format!("<a href=\"{link}\">Watch the run</a>")
    };
    let (result, working) = (paragraph(&item.result), paragraph(&item.working));
    format!("{result}{working}<p>{run}</p>")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_trigger_survives_and_no_character_is_lost() {
        for plain in [
            "$$$x$$",
            r"\(x\) \[y\]",
            "@@PLUGINFILE@@",
            "a _____ b",
            "$\u{1}$",
        ] {
            let html = to_html(plain);
            for trigger in TRIGGERS {
                assert!(!html.contains(&String::from_iter(trigger)), "{html}");
            }
            let shown = html.replace("<span>", "").replace("</span>", "");
            assert_eq!(shown, escaped(plain));
        }
        assert_eq!(to_html("$5 for {1, 2} <b>"), "$5 for {1, 2} &lt;b&gt;");
    }
}
