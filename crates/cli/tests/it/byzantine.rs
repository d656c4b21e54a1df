//! The oral-messages algorithm, against everything that one traitor can say.

use crate::trials::Trials;

/// Every combination of messages that a traitor can send to the recipients, each as a timeline.
fn strategies(traitor: &str, recipients: &[&str], orders: &[&str]) -> Vec<String> {
    let Some((to, others)) = recipients.split_first() else {
        return vec![String::new()];
    };
    let mut all = Vec::new();
    for rest in strategies(traitor, others, orders) {
        all.extend(
            orders
                .iter()
                .map(|order| format!("0s tell {traitor} {to} {order}; {rest}")),
        );
    }
    all
}

#[test]
fn four_generals_survive_whatever_one_traitor_says() {
    let trials = Trials::new("byzantine", "strategies");
    let orders = &["attack", "retreat", "nothing"][..faultline_testing::seeds(2, 3).count().min(3)];
    for (options, traitor, recipients) in [
        (
            "--set traitors=commander",
            "C",
            ["L1", "L2", "L3"].as_slice(),
        ),
        ("--set order=attack", "L2", &["L1", "L3"]),
        ("--set order=retreat", "L2", &["L1", "L3"]),
    ] {
        for timeline in strategies(traitor, recipients, orders) {
            let report = trials.run(options, &timeline);
            let states =
                ["agreement", "validity", "termination"].map(|name| &report["properties"][name]);
            assert_eq!(states, ["open", "open", "held"], "{options}: {timeline}");
        }
    }
}

#[test]
fn one_traitor_costs_two_rounds_and_nine_messages() {
    let trials = Trials::new("byzantine", "cost");
    for (until, messages, attackers) in [("2900ms", 3, 0), ("5s", 9, 2)] {
        let report = trials.run(&format!("--set lies=retreat --until {until}"), "");
        assert_eq!(report["metrics"]["messages_sent"], messages);
        assert_eq!(report["metrics"]["attackers"], attackers);
    }
}

#[test]
#[ignore = "long; --full runs it"]
fn the_search_finds_violations_with_too_few_generals_or_too_many_traitors() {
    let trials = Trials::new("byzantine", "search");
    trials.assert_breaks("validity", "--set generals=3");
    trials.assert_breaks("agreement", "--set traitors=both");
    trials.assert_holds("");
}

#[test]
fn both_safety_and_liveness_need_synchrony() {
    let trials = Trials::new("byzantine", "synchrony");
    for (property, timeline) in [
        ("validity", "3100ms delay L3.1 2s"),
        ("termination", "0s pause L1"),
    ] {
        let report = trials.run("--set lies=retreat", timeline);
        assert_eq!(report["properties"][property], "violated");
    }
}

#[test]
fn the_tell_command_needs_a_traitor_a_known_recipient_and_a_known_order() {
    let trials = Trials::new("byzantine", "commands");
    let timeline = "0s tell C L1 retreat; 0s tell L2 L1 flee; 0s tell L2 L9 retreat";
    let report = trials.run("--set generals=3 --set lies=manual", timeline);
    assert_eq!(report["metrics"]["attackers"], 1);
}
