//! Finds the line of the program that sent the selected message, or created the selected node.

use faultline_session::Session;
use faultline_view::Selection;

use crate::faults::has_python_nodes;
use crate::intent::Selected;

/// A line of the editor's text, from 1, and a note on what it did.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Origin {
    /// None if the line has been edited since the run.
    pub line: Option<u32>,
    /// The line's effect, such as "Creates web1".
    pub note: String,
}

/// Where the selection comes from, if from the program.
pub fn of_selection(session: &Session, selected: &Selected, text: &str) -> Option<Origin> {
    let pane = selected.pane;
    let lab = (pane < session.pane_count()).then(|| session.lab(pane))?;
    let (line, note) = match &selected.what {
        Selection::Node(name) => (lab.line_of(name)?, format!("Creates {name}")),
        Selection::Message(id) => {
            let sent = lab.message(id)?;
            let note = format!("{} sends {} to {}", sent.from, sent.kind, sent.to);
            (sent.line?, note)
        }
        Selection::Mark(_) | Selection::None => return None,
    };
    let line = track_line(line, session.played_code(), text);
    Some(Origin { line, note })
}

/// Tells the learner what on the stage leads to a line of the program, if anything does.
pub fn tip(session: &Session) -> Option<&'static str> {
    if has_python_nodes(session.system()) {
        return Some("Click a message on the stage to see its line.");
    }
    let lab = session.lab(0);
    let is_created = (lab.node_names().iter()).any(|name| lab.line_of(name).is_some());
    is_created.then_some("Click a server on the stage to see its line.")
}

/// Finds a line of the program that ran in the edited text. Lines with the same text are matched
/// in order, unless one of them has been added or removed.
fn track_line(line: u32, ran: &str, edited: &str) -> Option<u32> {
    let line_text = ran.lines().nth(line.checked_sub(1)? as usize)?.trim();
    let matching_lines = |text: &str| -> Vec<u32> {
        let same = (1..)
            .zip(text.lines())
            .filter(|(_, source)| source.trim() == line_text);
        same.map(|(number, _)| number).collect()
    };
    let before = matching_lines(ran);
    let after = matching_lines(edited);
    let index = before.iter().position(|number| *number == line)?;
    (before.len() == after.len()).then(|| after[index])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_is_followed_through_edits_to_other_lines() {
        let ran = "send()\nwait()\nsend()\n";
        assert_eq!(track_line(3, ran, ran), Some(3));
        assert_eq!(
            track_line(3, ran, "# new\nsend()\nif a:\n  send()"),
            Some(4)
        );
        assert_eq!(track_line(3, ran, "wait()\nsend()"), None);
        assert_eq!(track_line(2, ran, "send()\nwait(1)\nsend()"), None);
    }
}
