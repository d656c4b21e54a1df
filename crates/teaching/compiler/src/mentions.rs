//! Checks the words of a step's headline and narration against its picture. This applies only to
//! lessons with `format = 5`.

use faultline_lesson::{Lesson, Step, plain};

use crate::painted::{Contents, Painted, words};

/// Words that mark the plain name after them, such as "2" or "A", as a node's name.
const NODE_NOUNS: [&str; 7] = [
    "node", "nodes", "server", "replica", "worker", "client", "shard",
];

/// The step's headline and narration, which are visible beside the picture without a click.
pub(crate) fn visible_text(step: &Step) -> String {
    format!("{}\n{}", step.event, plain(&step.say))
}

/// Reports names in the text that the picture does not show, and headlines that repeat a title.
pub(crate) fn problems(lesson: &Lesson, painted: &Painted) -> Vec<String> {
    let session = painted.picture.session;
    let index = session.step_index();
    let step = &lesson.steps[index];
    let shows_program = lesson.shows_program_at(index) || lesson.is_coding_step(index);
    let mut problems = Vec::new();
    for bold in step.marks() {
        // Bold words that occur in the program on show are highlighted in its listing, so the
        // picture need not have them.
        if !(shows_program && session.code().contains(&bold)) {
            problems.extend(missing_highlight(&bold, painted));
        }
    }
    problems.extend(missing_nodes(&visible_text(step), painted));
    problems.extend(repeated_title(&step.event, &lesson.title, painted));
    problems
}

fn missing_highlight(bold: &str, painted: &Painted) -> Option<String> {
    let is_highlighted =
        |contents: &Contents| contents.highlighted.iter().any(|label| label == bold);
    let why = painted.why_missing(&is_highlighted)?;
    let lacking = if is_highlighted(&painted.laptop) {
        &painted.phone
    } else {
        &painted.laptop
    };
    Some(match lacking.text_with(bold) {
        Some(label) => format!(
            "the narration has {bold:?} in bold, but the picture does not highlight it in the \
             label {label:?}; put a whole label in bold"
        ),
        None => format!(
            "the narration has {bold:?} in bold, but {why}; use the words of the picture that \
             this step shows"
        ),
    })
}

fn missing_nodes(text: &str, painted: &Painted) -> Vec<String> {
    let mut problems = Vec::new();
    for node in painted.views.iter().flat_map(|view| &view.cluster.nodes) {
        let names = [node.name.to_string(), node.label.to_string()];
        let Some(name) = names.iter().find(|name| names_node(text, name)) else {
            continue;
        };
        let is_drawn = |contents: &Contents| {
            contents.nodes.contains(&names[0])
                || names.iter().any(|name| contents.text_with(name).is_some())
        };
        problems.extend(painted.why_missing(&is_drawn).map(|why| {
            format!(
                "the text names node {name}, but {why}; show the node, or move the sentence to a \
                 later paragraph, which goes under Why?"
            )
        }));
    }
    // Panes usually have the same nodes, and so report the same problems.
    problems.sort();
    problems.dedup();
    problems
}

/// Whether a text uses a word as a node's name, rather than as a number or an ordinary word.
fn names_node(text: &str, name: &str) -> bool {
    let is_identifier = name.starts_with(char::is_alphabetic) && name.ends_with(char::is_numeric);
    let is_short = name.chars().count() == 1 || name.chars().all(char::is_numeric);
    !name.is_empty()
        && text.match_indices(name).any(|(at, _)| {
            let before = &text[..at];
            let after = &text[at + name.len()..];
            if before.ends_with(char::is_alphanumeric) || after.starts_with(char::is_alphanumeric) {
                return false;
            }
            let previous = before.split_whitespace().next_back().unwrap_or_default();
            if is_short {
                NODE_NOUNS
                    .iter()
                    .any(|noun| noun.eq_ignore_ascii_case(previous))
            } else {
                is_identifier
                    || (name.starts_with(char::is_uppercase)
                        && previous.ends_with(char::is_alphabetic))
            }
        })
}

fn repeated_title(headline: &str, title: &str, painted: &Painted) -> Option<String> {
    let headline = words(headline);
    let mut texts = painted.laptop.texts.iter().chain(&painted.phone.texts);
    let repeated = if words(title) == headline {
        "the lesson's title"
    } else if texts.any(|text| words(text) == headline) {
        "a title in the picture"
    } else {
        return None;
    };
    Some(format!(
        "the headline repeats {repeated}; say what has happened instead"
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_is_distinguished_from_a_number_or_an_ordinary_word() {
        let text =
            "A client asks Bob 3 times. Node 2 has n1's lock, unlike node 45. Storage is slow.";
        let names = ["", "A", "client", "Bob", "3", "2", "n1", "4", "Storage"];
        let named: Vec<_> = names
            .into_iter()
            .filter(|name| names_node(text, name))
            .collect();
        assert_eq!(named, ["Bob", "2", "n1"]);
    }
}
