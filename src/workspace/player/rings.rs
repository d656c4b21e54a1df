//! Showing on the stage what can be clicked during a goal.

use faultline_lesson::goals::Subject;
use faultline_page::stage::overlay;
use faultline_view::display::{DisplayList, TargetKind};
use faultline_view::paint::node_name;

/// While the run is paused, draws rings around `subjects`, the nodes and messages on which the goal
/// offers a move. Also removes other click targets that could intercept clicks on them.
pub fn paint(subjects: &[Subject], is_moving: bool, list: &mut DisplayList) {
    list.retain_targets(|kind, id| match kind {
        // If no move is on offer, keep every message clickable, so that a click can explain why.
        TargetKind::Message if subjects.is_empty() => true,
        TargetKind::Message => subjects
            .iter()
            .any(|subject| matches!(subject, Subject::Message(message) if message == id)),
        // Keep all nodes, because drawing a partition across the stage needs their positions.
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
