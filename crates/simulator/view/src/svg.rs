//! Writes a display list as stand-alone SVG.
//!
//! Every text is escaped, characters that XML forbids are left out, and no number has more
//! than one decimal.

mod shape;

use crate::display::{DisplayList, Size};
use crate::mechanism::Focus;
use crate::number::push_short;
use crate::panel::View;
use crate::picture::Stage;
use crate::sentences;
use crate::theme::Theme;

/// The font list for SVG: the stage's font, then others with the same metrics, so that an exported
/// file need not embed a font.
const SANS: &str = "Arimo,'Liberation Sans',Arial,Helvetica,sans-serif";

/// A picture's accessible name and description.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq)]
pub struct Description<'a> {
    /// A short name; becomes `<title>`.
    pub title: &'a str,
    /// A longer description; becomes `<desc>`.
    pub description: &'a str,
}

/// Writes the stage of a view as a stand-alone SVG. Its description is the view in sentences.
#[must_use]
pub fn view(view: &View, size: Size, theme: &Theme) -> String {
    let mut list = DisplayList::new();
    Stage::new([(view, size)], &[]).paint([&mut list]);
    let accessible_text = Description {
        title: &view.title,
        description: &sentences::view(view).join(" "),
    };
    write(&list, size, theme, accessible_text)
}

/// Writes the mechanism of a view as a stand-alone SVG, with its text alternative.
#[must_use]
pub fn mechanism(view: &View, size: Size, focus: &Focus, theme: &Theme) -> String {
    let mut list = DisplayList::new();
    crate::mechanism::paint(view, size, focus, &mut list);
    let accessible_text = Description {
        title: "The cluster",
        description: &sentences::mechanism(view).join(" "),
    };
    write(&list, size, theme, accessible_text)
}

/// Writes a list as a stand-alone SVG of a size on the theme's paper.
#[must_use]
pub fn write(
    list: &DisplayList,
    size: Size,
    theme: &Theme,
    accessible_text: Description,
) -> String {
    // A shape takes about 100 bytes. Reserving them avoids repeated reallocation.
    let mut out = String::with_capacity(1024 + list.shapes().len() * 100);
    out.push_str("<svg xmlns=\"http://www.w3.org/2000/svg\" role=\"img\" width=\"");
    push_short(&mut out, f64::from(size.width));
    out.push_str("\" height=\"");
    push_short(&mut out, f64::from(size.height));
    out.push_str("\" viewBox=\"0 0 ");
    push_short(&mut out, f64::from(size.width));
    out.push(' ');
    push_short(&mut out, f64::from(size.height));
    out.push_str("\" font-family=\"");
    out.push_str(SANS);
    out.push_str("\" style=\"font-kerning:none;text-rendering:geometricPrecision\" stroke-linejoin=\"round\">\n");
    for (tag, text) in [
        ("title", accessible_text.title),
        ("desc", accessible_text.description),
    ] {
        if !text.is_empty() {
            out.push('<');
            out.push_str(tag);
            out.push('>');
            push_escaped(&mut out, text);
            out.push_str("</");
            out.push_str(tag);
            out.push_str(">\n");
        }
    }
    out.push_str("<rect width=\"100%\" height=\"100%\" fill=\"");
    out.push_str(theme.paper);
    out.push_str("\"/>\n");
    for shape in list.shapes() {
        shape::write(&mut out, list, shape, theme);
    }
    out.push_str("</svg>\n");
    out
}

/// Escapes a text for XML and HTML, as content or as an attribute's value.
#[must_use]
pub fn escaped(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    push_escaped(&mut out, text);
    out
}

/// Appends a text for use in XML, as content or as an attribute's value.
fn push_escaped(out: &mut String, text: &str) {
    for c in text.chars() {
        match c {
            '&' => out.push_str("&amp;"),
            '<' => out.push_str("&lt;"),
            '>' => out.push_str("&gt;"),
            '"' => out.push_str("&quot;"),
            '\'' => out.push_str("&#39;"),
            '\t' | '\n' | '\r' => out.push(' '),
            // XML 1.0, section 2.2, forbids these, however they are written.
            '\0'..='\u{1f}' | '\u{fffe}' | '\u{ffff}' => {}
            _ => out.push(c),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hostile_text_is_harmless() {
        let mut out = String::new();
        push_escaped(&mut out, "<script>\"'&\0\u{8}\u{ffff}\n\u{202e}abc");
        assert_eq!(
            out, "&lt;script&gt;&quot;&#39;&amp; \u{202e}abc",
            "markup is escaped, control characters are removed and letters are kept"
        );
    }
}
