//! A step's text while its run is still playing. Text that appears later is laid out invisibly, so
//! that nothing shifts when it appears.

use faultline_lesson::{Inline, Step};
use faultline_page::narration::MainButton;
use faultline_session::exports::html;

use crate::app::el::{El, button_of, el};
use crate::app::{dom, prose};

/// Whether the reader has already read the still (the lesson's static first frame), as reported by
/// `static/page/still.js`.
pub fn has_read_still() -> bool {
    let still = dom::document().query_selector(".first-frame[data-read]");
    matches!(still, Ok(Some(_)))
}

/// Shows `text` in a box that reserves the space of the step's whole text.
pub fn step_text(text: &[Inline], step: &Step) -> El {
    let text = prose::trusted_html(format!("<bdi>{}</bdi>", html::marked(text)));
    let visible = el("p").class("say").id("say").child(text);
    instead_of(el("div").child(visible), step)
}

/// Shows something in the space of a step's whole text.
pub fn instead_of(visible: El, step: &Step) -> El {
    let full_text = el("p").class("say").child(prose::sentence(step));
    el("div")
        .class("told interim")
        .child(visible)
        .child(el("div").class("reserved").child(full_text))
}

/// An invisible placeholder that reserves the space of the main button, or of the answers.
pub fn reserved(button: MainButton) -> El {
    let answer = |text: &String| button_of("answer", text.clone());
    match button {
        MainButton::Answers(options) => el("div")
            .class("answers reserved")
            .children(options.iter().map(answer)),
        other => button_of("black reserved", other.label().to_owned()),
    }
}
