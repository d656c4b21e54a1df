//! An incident's first step, which introduces the healthy cluster. It does not use the console,
//! whose code is fetched only once the learner starts, like other lessons' goals.

use faultline_view::arrangement::Shown;
use faultline_view::mechanism::CONTROLS;

use crate::intent::Intent;
use crate::keys::Press;
use crate::panel::Panel;
use crate::state::ViewChoice;
use crate::{LessonState, Message};

/// Whether a message must be blocked, because it would reveal the incident's trigger or change the
/// run other than by a move in an act.
pub fn is_withheld(message: &Message, is_in_act: bool) -> bool {
    use Press::{Break, Compare, Copy, Extend, Hold, Join, Next, Previous, Restart, Toggle, Words};
    match message {
        Message::TogglePanel(panel) | Message::Press(Press::Panel(panel)) => *panel != Panel::Why,
        Message::Press(Words | Toggle(_) | Compare | Extend | Next | Previous)
        | Message::ToggleTools
        | Message::Intent(Intent::OpenFaultMenu(..)) => true,
        Message::Intent(Intent::Inject(_))
        | Message::Press(Break | Restart | Hold | Copy | Join) => !is_in_act,
        _ => false,
    }
}

/// Shows the cluster alone, at a steady speed.
pub fn show_cluster(page: &mut LessonState) {
    page.stage_view.choose(ViewChoice::Show(Shown::Mechanism));
    // Under load, some message is always in flight, so slow motion would never end.
    page.playback.set_slow_motion(false);
    page.panels.close_if(|panel| panel != Panel::Why);
}

/// Hides the stage's controls, and any other parts that would give the cause away.
pub fn hide_parts(page: &mut LessonState, revealing_parts: &[String]) {
    let mut focus = page.session().focus();
    focus.hidden.push(CONTROLS.to_owned());
    focus.hidden.extend_from_slice(revealing_parts);
    page.playback.set_focus(focus);
}
