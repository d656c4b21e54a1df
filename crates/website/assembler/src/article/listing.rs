//! Python programs in an article.

use std::ops::Range;

use faultline_view::svg::escaped;
use ruff_python_ast::Stmt;
use ruff_python_ast::token::TokenKind;
use ruff_python_parser::parse_module;

/// The deepest indentation for which `static/article/style.css` has a rule, in levels.
const MAX_DEPTH: usize = 5;
const INDENT: &str = "    ";

/// The source of the first function or class called `name`, dedented. Write `Class.method` to
/// choose between methods that share a name.
pub fn definition(code: &str, name: &str) -> Option<String> {
    let range = find(&parse_module(code).ok()?.syntax().body, name)?;
    let start = code[..range.start].rfind('\n').map_or(0, |at| at + 1);
    let indent = &code[start..range.start];
    let lines = code[start..range.end].lines();
    let lines = lines.map(|line| line.strip_prefix(indent).unwrap_or(line));
    Some(lines.collect::<Vec<_>>().join("\n"))
}

fn find(body: &[Stmt], name: &str) -> Option<Range<usize>> {
    body.iter().find_map(|statement| match statement {
        Stmt::FunctionDef(function) if function.name.as_str() == name => {
            Some(function.range.into())
        }
        Stmt::ClassDef(class) if class.name.as_str() == name => Some(class.range.into()),
        Stmt::ClassDef(class) => {
            let within = name.strip_prefix(&format!("{}.", class.name.as_str()));
            find(&class.body, within.unwrap_or(name))
        }
        _ => None,
    })
}

/// A program as HTML, in colour and with some phrases highlighted.
pub fn html(code: &str, marks: &[String]) -> String {
    let code = &code.trim_end().replace('\t', INDENT);
    // The HTML tag that wraps each byte of the code; empty for plain text.
    let mut elements = vec![""; code.len()];
    if let Ok(parsed) = parse_module(code) {
        for token in parsed.tokens().iter() {
            let (kind, range) = token.as_tuple();
            elements[Range::<usize>::from(range)].fill(match kind {
                TokenKind::Comment => "i",
                TokenKind::String | TokenKind::Int | TokenKind::Float => "span",
                _ if kind.is_non_soft_keyword() => "b",
                _ => "",
            });
        }
    }
    for phrase in marks {
        for (at, _) in code.match_indices(phrase.as_str()) {
            let before = &code[..at];
            let after = &code[at + phrase.len()..];
            if !before.ends_with(char::is_alphanumeric) && !after.starts_with(char::is_alphanumeric)
            {
                elements[at..at + phrase.len()].fill("mark");
            }
        }
    }
    let mut html = String::new();
    let mut start = 0;
    for text in code.split('\n') {
        html += &line(text, &elements[start..start + text.len()]);
        start += text.len() + 1;
    }
    html
}

/// A line of HTML with its indentation depth, so that on a phone it can wrap within its block.
fn line(mut text: &str, elements: &[&str]) -> String {
    let depth = ((text.len() - text.trim_start().len()) / INDENT.len()).min(MAX_DEPTH);
    let mut html = format!("<span data-depth={depth}>");
    for run in elements.chunk_by(|previous, next| previous == next) {
        let (piece, rest) = text.split_at(run.len());
        html += &match run[0] {
            "" => escaped(piece),
            name => format!("<{name}>{}</{name}>", escaped(piece)),
        };
        text = rest;
    }
    html + "\n</span>"
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_string_of_several_lines_is_closed_on_each() {
        assert_eq!(
            html("if x:\n\t'''<é\n\ny'''\n", &[]).replace("&#39;", ""),
            "<span data-depth=0><b>if</b> x:\n</span>\
             <span data-depth=1>    <span>&lt;é</span>\n</span>\
             <span data-depth=0>\n</span>\
             <span data-depth=0><span>y</span>\n</span>"
        );
    }
}
