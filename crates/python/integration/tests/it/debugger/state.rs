//! The debugger's State tab, which shows a node's variables and timers.

use faultline_script::debugger::{Action, Moment};

use super::{Learner, PING, SECOND, line};
use crate::support::assert_says;

const LOG: &str = r#"self.disk["log"]"#;

#[test]
fn a_value_is_marked_when_it_changes_and_leads_to_its_last_change() {
    let mut learner = Learner::in_lab(PING, &[]);
    learner.only("n3", "on_ping");
    assert_eq!(learner.row(LOG).value, "[2, 3, 4]");
    assert_eq!(
        learner.row(LOG).difference.as_ref().unwrap().text,
        "was [2, 3]"
    );
    assert!(!learner.row("self.round").is_changed);

    learner.follow(|learner| &learner.row(LOG).name);
    assert!(learner.row("[2]").is_changed && !learner.row("[0]").is_changed);
    learner.follow(|learner| learner.row("[0]").origin.as_ref().unwrap());
    assert_eq!(
        (&*learner.call().input, learner.call().focus),
        ("round=2", Some(line(22)))
    );
}

#[test]
fn the_state_follows_the_cursor_through_a_crash() {
    let mut learner = Learner::in_lab(PING, &[(2_500, "crash n1"), (3_500, "restart n1")]);
    learner.act(Action::Inspect("n1".to_owned()));
    let titles_at = |learner: &mut Learner, at| {
        learner.act(Action::Cursor(Moment { at, entry: None }));
        let groups = learner.view.state.groups.iter();
        groups.map(|group| group.title.clone()).collect::<Vec<_>>()
    };
    assert_eq!(titles_at(&mut learner, 3 * SECOND), ["Disk"]);
    assert_says(&learner.view.state.notice, "is down");
    assert_eq!(
        titles_at(&mut learner, 4 * SECOND),
        ["Disk", "Memory", "Timers"]
    );
    assert_eq!(learner.row("self.round").value, "0");
    assert_eq!(learner.row("tick").value, "in 0.500\u{a0}s");
}

#[test]
fn evidence_can_open_on_one_variable_across_nodes() {
    let mut learner = Learner::in_lab(PING, &[(2_500, "partition n3"), (3_500, "heal")]);
    learner.act(Action::Evidence {
        at: 48 * SECOND / 10,
        node: Some("n3".to_owned()),
        message: None,
        key: None,
        variable: Some("log".to_owned()),
        suspect: None,
    });
    assert_eq!(learner.call().node, "n3");
    let rows = &learner.view.comparison.as_ref().unwrap().rows;
    let cells = rows[1].cells.iter();
    let cells: Vec<_> = cells
        .map(|cell| cell.as_ref().map(|cell| &*cell.text))
        .collect();
    assert_eq!(cells, [None, Some("3"), Some("4")]);
    assert!(rows[1].differs);
}

#[test]
fn huge_and_cyclic_values_are_cut_short_with_a_notice() {
    let code = "self.round, self.big, self.loop = 0, [0] * 12000, []; self.loop.append(self.loop)";
    let mut learner = Learner::in_lab(&PING.replace("self.round = 0", code), &[]);
    assert_eq!(learner.row("self.loop").value, "[<this list again>]");
    assert_says(&learner.row("self.big").value, "(12,000 items)");
    learner.follow(|learner| &learner.row("self.big").name);
    assert!(learner.row("11,800 more").name.action.is_some());
    learner.act(Action::Expand(vec!["self.big".to_owned()], 10_000));
    assert!(
        learner
            .row("2,000 more left out: too large")
            .name
            .action
            .is_none()
    );
}

#[test]
fn a_restart_loses_memory_even_if_no_handler_runs() {
    let code = "def on_start(node):
    if node.id == 'n1': node.send('n2', {'type': 'ping'})
def on_message(node, message):
    node.state['seen'] = 1";
    let mut learner = Learner::in_lab(code, &[(2_500, "crash n2"), (3_500, "restart n2")]);
    learner.act(Action::Inspect("n2".to_owned()));
    assert!(learner.view.state.groups.is_empty());
}

#[test]
fn a_long_string_is_marked_when_it_grows() {
    let code = PING
        .replace("self.round = 0", "self.round, self.text = 0, 'x' * 3000")
        .replace("log.append(msg.round)", "self.text += 'y'");
    let mut learner = Learner::in_lab(&code, &[]);
    assert!(learner.only("n3", "on_ping").row("self.text").is_changed);
}
