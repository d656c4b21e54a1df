//! The two generals, the failure detector, and Paxos with fixed and growing timeouts.

use crate::trials::Trials;

const PROTOCOL: &str = include_str!("../../../../lessons/38-two-generals/protocol.py");
const SLOW: &str = "0s latency 900-900ms";

#[test]
fn losing_the_last_message_splits_a_handshake_of_any_length() {
    let trials = Trials::new("two-generals", "handshake");
    for (index, last) in ["A.1", "B.1", "A.2", "B.2", "A.3", "B.3"]
        .iter()
        .enumerate()
    {
        let timeline = format!("{SLOW}; {}ms drop {last}", 900 * index + 500);
        let report = trials.run(&format!("--set messages={}", index + 1), &timeline);
        assert_eq!(
            report["properties"]["attack_together"], "violated",
            "{last}"
        );
    }
}

/// Runs each pattern of lost messages, and sums the probabilities of those in which A attacks
/// alone.
#[test]
fn five_copies_at_30_percent_loss_fail_243_times_in_100_000() {
    let trials = Trials::new("two-generals", "copies");
    let leaves_a_alone = |lost: &u32| {
        let drops = (0..5).filter(|copy| lost & (1 << copy) != 0);
        let drops = drops.map(|copy| format!("{copy}.2s drop A.{}", copy + 1));
        let timeline = drops.collect::<Vec<_>>().join("; ");
        trials.run("--set problem=copies --set messages=5", &timeline)["metrics"]["attackers"] != 2
    };
    let weight = |lost: u32| 3_u32.pow(lost.count_ones()) * 7_u32.pow(5 - lost.count_ones());
    // By default, only the patterns in which at most one copy arrives.
    let arrivals = faultline_testing::seeds(1, 5).count();
    let patterns = (0..32_u32).filter(|lost| lost.count_ones() as usize + arrivals >= 5);
    assert_eq!(
        patterns.filter(leaves_a_alone).map(weight).sum::<u32>(),
        243
    );
}

#[test]
#[ignore = "long; --full runs it"]
fn the_search_breaks_everything_but_consensus_with_growing_timeouts() {
    let trials = Trials::new("two-generals", "search");
    trials.assert_breaks("attack_together", "--faults loss");
    trials.assert_breaks("accuracy", "--set problem=detector --faults latency");
    let slow = "--set problem=consensus --set latency=2s";
    trials.assert_breaks("termination", &format!("{slow} --set grows=false"));
    trials.assert_holds(slow);
}

#[test]
fn fixed_timeouts_never_decide_although_nothing_is_lost() {
    let trials = Trials::new("two-generals", "flp");
    for (grows, state) in [(false, "violated"), (true, "held")] {
        let options = format!("--set problem=consensus --set grows={grows} --until 61s");
        let report = trials.run(&options, SLOW);
        assert_eq!(report["properties"]["termination"], state);
        assert_eq!(report["metrics"]["messages_lost"], 0);
    }
}

#[test]
fn each_mistake_violates_its_property() {
    let trials = Trials::new("two-generals", "mistakes");
    // R decides on P's value, and is cut off before it can tell anyone.
    let unheard = "0s latency 400-400ms; 1s cut P>Q; 1400ms partition R; 2s heal; 2s partition R";
    for (property, problem, timeline, right, wrong) in [
        (
            "attack_happens",
            "handshake",
            "",
            "if attacks else",
            "if False else",
        ),
        (
            "completeness",
            "detector",
            "1s crash Server",
            "suspects = True",
            "suspects = False",
        ),
        (
            "agreement",
            "consensus",
            unheard,
            "value or WISHES",
            "WISHES",
        ),
    ] {
        for code in [right, wrong] {
            trials
                .scratch
                .write("edited.py", PROTOCOL.replace(right, code));
            let options = format!("--code edited.py --set problem={problem} --until 20s");
            let is_violated = trials.run(&options, timeline)["properties"][property] == "violated";
            assert_eq!(is_violated, code == wrong, "{property} with {code}");
        }
    }
}
