//! Warning an instructor about a suite that believes whatever a program says about itself.

use faultline_course::suite::Suite;
use faultline_systems::find;

/// The ways in which a protocol's functions can read the messages of a run.
const READS_MESSAGES: [&str; 3] = [".sent(", ".received(", ".happened_before("];

/// Only the suite's author can say what its messages must show, so this is a note and no verdict.
pub fn note_if_missing(suite: &Suite) {
    let Some(protocol) = find(&suite.system).and_then(|system| system.protocol) else {
        return;
    };
    let reads_messages = READS_MESSAGES
        .iter()
        .any(|call| protocol.source.contains(call));
    if !reads_messages && !protocol.classes.iter().any(|class| class.is_fixed) {
        eprintln!(
            "note: {} has no fixed class and checks no messages, so a program that only pretends to \
             do the task can pass step {}; see \"Evidence\" in docs/protocols.md",
            suite.lesson, suite.step
        );
    }
}
