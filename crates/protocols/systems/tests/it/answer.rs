//! The log entries that a run reports as the result of a command.

use faultline_sim::Time;
use faultline_systems::{Lab, Values, find};

fn answer(lab: &Lab, id: u64) -> Vec<String> {
    let lines = lab.answer(id).into_iter();
    let node = |line: &faultline_systems::LogEntry| line.node.clone().unwrap_or_default();
    lines
        .map(|line| format!("{}: {}", node(&line), line.label))
        .collect()
}

#[test]
fn a_commands_answer_is_the_log_entries_that_it_caused() {
    let info = find("breaker").unwrap();
    let values = Values::parse(info.params, &[("outage".to_owned(), "none".to_owned())]).unwrap();
    let mut lab = (info.start)(&values, 1);
    let fail = lab.insert(Time::from_secs(1), "fail").unwrap();
    let again = lab.insert(Time::from_secs(2), "fail").unwrap();
    assert!(answer(&lab, fail).is_empty(), "it has not applied yet");

    lab.seek(Time::from_secs(3), u64::MAX);
    let lines_logged = answer(&lab, fail);
    assert!(lines_logged[0].starts_with("server: "), "{lines_logged:?}");
    assert!(answer(&lab, again).is_empty(), "it was refused");

    lab.seek(Time::from_millis(500), u64::MAX);
    assert!(answer(&lab, fail).is_empty(), "it has not applied yet");
}
