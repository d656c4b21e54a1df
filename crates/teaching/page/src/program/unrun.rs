//! A saved note of edits that have not been run. They are restored only for the same step and
//! program.

/// The start of a note, which identifies the step and the running program. The length keeps a
/// program from matching one that merely begins with it.
fn note_prefix(step: usize, running: &str) -> String {
    format!("{step} {}\n{running}", running.len())
}

/// The note to save for an editor's text; `None` if the text is unchanged or blank.
pub fn note(step: usize, running: &str, text: &str) -> Option<String> {
    (text != running && !text.trim().is_empty()).then(|| note_prefix(step, running) + text)
}

/// The editor's text in a note, if the note was made at this step, beside this program.
pub fn text_in<'a>(note: &'a str, step: usize, running: &str) -> Option<&'a str> {
    note.strip_prefix(&note_prefix(step, running))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn edits_return_only_to_their_own_step_and_program() {
        let saved = note(3, "a = 12", "a = 13").unwrap();
        assert_eq!(text_in(&saved, 3, "a = 12"), Some("a = 13"));
        assert_eq!(text_in(&saved, 4, "a = 12"), None);
        assert_eq!(text_in(&saved, 3, "b = 12"), None);
        assert_eq!(text_in(&saved, 3, "a = 1"), None);
    }

    #[test]
    fn an_unchanged_or_emptied_editor_leaves_no_note() {
        assert_eq!(note(3, "a = 12", "a = 12"), None);
        assert_eq!(note(3, "a = 12", " \n"), None);
    }
}
