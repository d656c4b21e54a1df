//! Rewording a text in which a run fills in figures and names.
//!
//! An instructor sees a numbered placeholder for each expression, and may move, repeat or drop it.
//! A copy therefore never has an expression of its own to evaluate.

use faultline_lesson::goals::expr::{Expr, Function, Template, Value};

use super::Rewording;

/// Checks that a text's braces are valid for a label with `count` placeholders.
pub(crate) fn check_placeholders(text: &str, count: usize) -> Result<(), String> {
    if parse(text, &vec![Expr::TRUE; count]).is_some() {
        return Ok(());
    }
    Err(match count {
        0 => "The run fills nothing in here, so leave out the braces.".to_owned(),
        1 => "Use braces only for {1}, which the run fills in.".to_owned(),
        2 => "Use braces only for {1} and {2}, which the run fills in.".to_owned(),
        _ => format!("Use braces only for {{1}} to {{{count}}}, which the run fills in."),
    })
}

fn parse(mut text: &str, values: &[Expr]) -> Option<Template> {
    let mut parts = Vec::new();
    while let Some((before, rest)) = text.split_once('{') {
        let (number, after) = rest.split_once('}')?;
        let index = number.trim().parse::<usize>().ok()?.checked_sub(1)?;
        parts.extend([Expr::text(before), values.get(index)?.clone()]);
        text = after;
    }
    parts.push(Expr::text(text));
    Some(parts)
}

impl Rewording<'_> {
    pub(super) fn template(&mut self, template: &mut Template) {
        let mut words = String::new();
        let mut values = Vec::new();
        for part in template.iter() {
            if let Expr::Literal(Value::Text(text)) = part {
                words += text;
            } else {
                values.push(part.clone());
                words += &format!("{{{}}}", values.len());
            }
        }
        let replacement = self.replacement_text(words.trim(), Some(values.len()));
        if let Some(replacement) = replacement.and_then(|replacement| parse(&replacement, &values))
        {
            *template = replacement;
        }
        for part in template {
            if let Expr::Call(..) = part {
                self.phrases(part);
            }
        }
    }

    /// Rewords the phrases among which an expression chooses. Strings that it only compares are
    /// never shown, so they are left alone.
    fn phrases(&mut self, expr: &mut Expr) {
        let branches = match expr {
            Expr::Literal(Value::Text(text)) => return self.text(text),
            Expr::Call(Function::Plural, arguments) => return self.nouns(arguments),
            Expr::Call(Function::If, arguments) => arguments.get_mut(1..).unwrap_or_default(),
            Expr::Call(Function::List, items) => &mut items[..],
            _ => return,
        };
        branches.iter_mut().for_each(|phrase| self.phrases(phrase));
    }

    /// Rewords the noun of a plural expression. The plural is spelled out as a separate label,
    /// because other languages do not just add an s.
    fn nouns(&mut self, arguments: &mut Vec<Expr>) {
        let mut spelt_out = arguments.clone();
        if let [_, Expr::Literal(Value::Text(noun))] = &arguments[..] {
            spelt_out.push(Expr::text(&format!("{noun}s")));
        }
        let mut reworded = spelt_out.clone();
        (reworded.iter_mut().skip(1)).for_each(|noun| self.phrases(noun));
        if reworded != spelt_out {
            *arguments = reworded;
        }
    }
}
