//! A client's answer in words, for the diagram's verdict on linearizability.

use faultline_consistency::linearizability::{Action, Operation};

use crate::clock;

/// The most characters of a value that are shown.
const MAX_VALUE_CHARS: usize = 24;

/// Describes an operation's response, such as "4.2 s: client read value_3".
pub fn describe_operation(operation: &Operation, name: &str) -> String {
    let at = clock::seconds(operation.end.unwrap_or(operation.start));
    let what = match &operation.action {
        Action::Read { result: None } => "read nothing".to_owned(),
        Action::Read {
            result: Some(value),
        } => format!("read {}", quoted_end(value)),
        Action::Write { .. } | Action::Append { .. } => "completed a write".to_owned(),
        Action::Cas { changed, .. } => {
            if *changed {
                "succeeded in a compare-and-set".to_owned()
            } else {
                "failed a compare-and-set".to_owned()
            }
        }
    };
    format!("{at}: {name} {what}")
}

/// Quotes a value, or only its end if it is long or has several lines.
fn quoted_end(value: &str) -> String {
    let last = value.trim_end().rsplit('\n').next().unwrap_or_default();
    let count = last.chars().count();
    let end: String = last
        .chars()
        .skip(count.saturating_sub(MAX_VALUE_CHARS))
        .collect();
    if end.len() == value.trim_end().len() {
        format!("“{end}”")
    } else {
        format!("“…{end}”")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_value_is_shortened_to_its_end() {
        assert_eq!(quoted_end("value_3"), "“value_3”");
        assert_eq!(quoted_end("text 1\ntext 2\n"), "“…text 2”");
        assert_eq!(
            quoted_end(&"x".repeat(30)),
            format!("“…{}”", "x".repeat(24))
        );
        assert_eq!(quoted_end(""), "“”");
    }
}
