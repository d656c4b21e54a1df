//! Showing on the stage what can be clicked during a goal.

use faultline_goals::Subject;
use faultline_page::stage::overlay;
use faultline_view::display::{DisplayList, TargetKind};
use faultline_view::paint::node_name;

/// Draws rings around the subjects while the run is paused, and removes other targets that could
/// intercept their clicks.
pub fn paint(subjects: &[Subject], is_moving: bool, list: &mut DisplayList) {
    list.retain_targets(|kind, id| match kind {
        // With no move left, a click at least gets an explanation.
        TargetKind::Message if subjects.is_empty() => true,
        TargetKind::Message => subjects
            .iter()
            .any(|subject| matches!(subject, Subject::Message(message) if message == id)),
        // A line that is drawn across the stage needs to know where all nodes are.
        kind => matches!(kind, TargetKind::Node | TargetKind::Bin),
    });
    for subject in subjects.iter().filter(|_| !is_moving) {
        match subject {
            Subject::Message(id) => overlay::invite(list, TargetKind::Message, id),
            Subject::Node(name) if list.find(TargetKind::Node, name).is_some() => {
                overlay::invite(list, TargetKind::Node, name)
            }
            Subject::Node(name) => {
                overlay::invite(list, TargetKind::Bin, name);
                overlay::invite(list, TargetKind::Bin, &node_name(name));
            }
            _ => {}
        }
    }
}
