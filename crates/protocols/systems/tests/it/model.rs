//! Commands that a run refuses.

use faultline_sim::Time;
use faultline_systems::Values;

/// Applies the commands to a system's first node, and returns the refusal of each, if any.
fn refusals(info: &faultline_systems::SystemInfo, commands: &[&str]) -> Vec<Option<String>> {
    let mut lab = (info.start)(&Values::defaults(info.params), 1);
    let node = lab.node_names()[0].to_string();
    for (index, command) in (1..).zip(commands) {
        let text = command.replace("NODE", &node);
        lab.insert(Time::from_millis(index), &text).unwrap();
    }
    lab.seek(Time::from_secs(1), u64::MAX);
    let refusals = lab.commands().into_iter();
    refusals
        .map(|command| command.refused.map(|why| why.replace(&node, "NODE")))
        .collect()
}

#[test]
fn a_running_node_is_not_restarted_by_mistake() {
    let refusal = Some("node NODE is up; crash it first, or restart it with --empty".to_owned());
    for info in faultline_systems::registry() {
        let name = info.name;
        assert_eq!(
            refusals(info, &["restart NODE", "start NODE"]),
            [refusal.clone(), refusal.clone()],
            "{name}"
        );
        for intended in [
            ["crash NODE", "restart NODE"],
            ["pause NODE", "restart NODE"],
            ["heal", "restart NODE --empty"],
        ] {
            assert_eq!(
                refusals(info, &intended),
                [None, None],
                "{name}: {intended:?}"
            );
        }
    }
}
