//! Warning an instructor about a suite that trusts whatever a program reports about itself.

use faultline_lesson::suite::Suite;
use faultline_systems::find;

/// The ways in which a protocol's functions can read the messages of a run.
const MESSAGE_QUERIES: [&str; 3] = [".sent(", ".received(", ".happened_before("];

/// Prints a note if a suite's protocol has no fixed class and never inspects messages. It is not an
/// error, because only the suite's author knows what the messages should show.
pub fn note_if_missing(suite: &Suite) {
    let Some(protocol) = find(&suite.system).and_then(|system| system.protocol) else {
        return;
    };
    let reads_messages = MESSAGE_QUERIES
        .iter()
        .any(|call| protocol.source.contains(call));
    if !reads_messages && !protocol.classes.iter().any(|class| class.is_fixed) {
        crate::failure::say(&format!(
            "note: {} has no fixed class and checks no messages, so a program that only pretends to \
             do the task can pass step {}; see \"Evidence\" in docs/protocols.md",
            suite.lesson, suite.step
        ));
    }
}
