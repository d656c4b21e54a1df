//! Keeps edits that have not been run across a reload. The address holds only the program on the
//! stage, so the editor's text is saved in the tab's storage as a "note", along with that program
//! and the step. The text is restored only if both still match, so a link to any other program or
//! step is unaffected.

use faultline_page::program::unrun::text_in;

use super::file::File;
use crate::app::storage::PerTab;

fn key(file: &File) -> String {
    format!("faultline.unrun.{}", file.key())
}

/// Replaces the file's note. If that fails, the version history still has the text.
pub fn keep(file: &File, note: Option<&str>) {
    PerTab.keep(&key(file), note);
}

/// The text that this tab's editor held at a step, while that program was on the stage.
pub fn text(file: &File, step: usize, running: &str) -> Option<String> {
    let note = PerTab.get(&key(file))?;
    text_in(&note, step, running).map(str::to_owned)
}
