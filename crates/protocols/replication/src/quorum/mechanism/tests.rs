//! Checks the mechanism's description at known moments, and that its drawing stays legible.

use faultline_runtime::Lab;
use faultline_runtime::testing::{play, replay, run, seek};
use faultline_sim::Time;
use faultline_view::display::{DisplayList, Size};
use faultline_view::legibility;
use faultline_view::mechanism::{self, Focus};

use crate::quorum::{INFO, Quorum};

fn expect_described(lab: &Lab, sentences: &[&str]) {
    let description = lab.view().mechanism.describe().join(" ");
    for sentence in sentences {
        assert!(
            description.contains(sentence),
            "no {sentence:?} in {description}"
        );
    }
}

#[test]
fn the_quorums_overlap_in_the_replica_that_has_the_write() {
    let commands = "1s crash 3; 2s write new; 4s restart 3; 4s crash 1; 5s read";
    let mut lab = play::<Quorum>("scenario=none", commands, "7s", 1);
    expect_described(
        &lab,
        &[
            "The last write stored v2, counting nodes 1 and 2.",
            "The last read returned v2, counting nodes 2 and 3.",
            "The two quorums have node 2 in common.",
        ],
    );
    let nodes = lab.view().cluster.nodes;
    let versions: Vec<_> = nodes[1..]
        .iter()
        .map(|node| (&*node.label, node.filled))
        .collect();
    assert_eq!(versions, [("v2", true), ("v2", true), ("v1", false)]);

    seek(&mut lab, "2001ms");
    expect_described(&lab, &["No write has finished yet."]);
    let cluster = lab.view().cluster;
    assert_eq!(&*cluster.nodes[0].caption, "0 of 2 acks");
    assert!(cluster.nodes[0].timer.is_some());
    assert_eq!(cluster.messages[0].name, "Write v2");
}

#[test]
fn a_read_before_the_last_write_does_not_look_stale() {
    let lab = play::<Quorum>("scenario=none", "1s read; 3s write new", "5s", 1);
    expect_described(&lab, &["The last read came before write v2"]);
}

#[test]
fn quorums_that_miss_each_other_give_a_stale_read() {
    let commands = "1s partition client,1|2,3; 1s write new; 3s partition client,2|1,3; 3s read";
    let lab = play::<Quorum>("scenario=none r=1 w=1", commands, "5s", 1);
    expect_described(
        &lab,
        &["may not overlap", "returned stale v1", "no node in common"],
    );
}

#[test]
fn availability_follows_the_replicas_that_the_client_reaches() {
    for (params, commands, writes, reads) in [
        ("r=2", "1s crash 1", true, true),
        ("r=2", "1s crash 1; 1s pause 2", false, false),
        ("r=1 w=3", "1s partition client,1,2|3", false, true),
        ("r=1 w=3 write_back=on", "1s crash 3", false, false),
        ("r=3 w=1", "1s crash 3", true, false),
        ("r=1 w=1", "1s loss 100", false, false),
    ] {
        let commands = format!("{commands}; 2s write new; 4s read");
        let lab = play::<Quorum>(&format!("scenario=none {params}"), &commands, "6s", 1);
        let not = |is_available| if is_available { "" } else { "un" };
        let description = [
            format!("Writes are {}available", not(writes)),
            format!("Reads are {}available", not(reads)),
        ];
        expect_described(&lab, &[&description[0], &description[1]]);
        let succeeded = ["writes_ok", "reads_ok"].map(|name| lab.kernel().counter(name) == 1);
        assert_eq!(succeeded, [writes, reads], "{}", replay(&lab));
    }
}

#[test]
fn every_scenario_and_cluster_size_is_legible() {
    let scenarios = INFO.playground.scenarios.iter().map(|scenario| {
        let mut lab = run::<Quorum>(scenario.params, &[], "0s", scenario.seed);
        for (at, command) in scenario.commands {
            lab.insert(Time::from_millis(*at), command).unwrap();
        }
        lab
    });
    let sizes = [(1, 1), (2, 2), (4, 3), (7, 4), (9, 5)].map(|(n, size)| {
        let params = format!("scenario=stale hinted_handoff=on n={n} r={size} w={size}");
        play::<Quorum>(&params, "2s crash 1; 5s pause client", "0s", 1)
    });
    let mut list = DisplayList::new();
    let mut problems = Vec::new();
    for mut lab in scenarios.chain(sizes) {
        for at in ["0s", "505ms", "1410ms", "2615ms", "4500ms", "10s"] {
            seek(&mut lab, at);
            for (width, height) in [(358, 340), (495, 239), (740, 390), (1278, 280), (1640, 660)] {
                let size = Size::new(width as f32, height as f32);
                mechanism::paint(&lab.view(), size, &Focus::default(), &mut list);
                let found = legibility::faults(&list, size).into_iter();
                problems.extend(found.map(|fault| format!("{width}: {fault}: {}", replay(&lab))));
            }
        }
        assert!(
            lab.commands()
                .iter()
                .all(|command| command.refused.is_none())
        );
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn alice_and_bob_each_have_their_own_links() {
    let lab = play::<Quorum>("scenario=two-clients", "1s crash Alice; 1s read", "2s", 1);
    expect_described(
        &lab,
        &[
            "counting nodes 2 and 3",
            "Node 3 is 10 ms from Bob.",
            "Writes are unavailable",
            "Reads are available",
        ],
    );
    assert_eq!(lab.view().cluster.links.len(), 6);
}

#[test]
fn a_write_back_completes_the_quorum_of_a_failed_write() {
    let commands = "100ms write new; 105ms drop Alice.2; 105ms drop Alice.3; 320ms read; \
                    328ms drop Bob.2; 510ms read";
    let play_with = |write_back| {
        let params = format!("scenario=two-clients timeout=200ms write_back={write_back}");
        play::<Quorum>(&params, commands, "620ms", 1)
    };
    expect_described(&play_with("off"), &["no overlap here", "went back to v1"]);
    expect_described(
        &play_with("on"),
        &[
            "always overlap",
            "wrote it back to nodes 1 and 3",
            "The write-back reached nodes 2 and 3.",
            "node 3 in common",
        ],
    );
}

#[test]
fn an_arrow_shows_a_repair_or_a_hint_only_if_there_was_one() {
    let commands = "0s crash 2; 100ms write new; 1500ms restart 2; 1500ms read";
    for (params, at, sentence) in [
        ("read_repair", "2s", "Bob sent a repair to node 2."),
        ("hinted_handoff", "2s", "Alice keeps a hint for node 2."),
        ("hinted_handoff", "3s", "Alice sent a hint to node 2."),
    ] {
        for is_on in [false, true] {
            let lab = play::<Quorum>(
                &format!("scenario=two-clients {params}={is_on}"),
                commands,
                at,
                1,
            );
            let description = lab.view().mechanism.describe().join(" ");
            assert_eq!(description.contains(sentence), is_on, "{description}");
            expect_described(&lab, &["Node 3 replied “v2” to Bob."]);
        }
    }
}

#[test]
fn requests_that_may_fail_are_not_called_available() {
    for (params, commands, verdict) in [
        ("timeout=500ms", "0s loss 30", "may fail"),
        ("timeout=10ms", "", "may fail"),
        (
            "timeout=500ms",
            "0s loss 30; 4990ms loss 0",
            "are available",
        ),
    ] {
        let lab = play::<Quorum>(&format!("scenario=roaming {params}"), commands, "5s", 1);
        expect_described(&lab, &[&format!("Writes {verdict}")]);
    }
}

fn texts(lab: &Lab, hidden: &[&str]) -> Vec<String> {
    let focus = Focus {
        hidden: hidden.iter().map(|part| (*part).to_owned()).collect(),
        ..Focus::default()
    };
    let size = Size::new(358.0, 340.0);
    let mut list = DisplayList::new();
    mechanism::paint(&lab.view(), size, &focus, &mut list);
    assert_eq!(legibility::faults(&list, size).len(), 0, "{}", replay(lab));
    list.texts().into_iter().map(str::to_owned).collect()
}

#[test]
fn a_price_is_shown_before_any_term() {
    let commands = "100ms write $12; 125ms hold Alice.3; 200ms read";
    let lab = play::<Quorum>("scenario=price r=1 w=1", commands, "305ms", 1);
    expect_described(&lab, &["stored $12", "returned stale $10"]);
    let nodes = lab.view().cluster.nodes;
    let prices: Vec<_> = nodes[1..4].iter().map(|node| &*node.label).collect();
    assert_eq!(prices, ["$12", "$12", "$10"]);
    let without_terms = texts(&lab, &["rule", "acks", "quorums", "versions"]).join(" ");
    let with_terms = texts(&lab, &[]).join(" ");
    for term in [" ack", "W = 1", "R = 1", "quorum", "v2"] {
        assert!(
            with_terms.contains(term) && !without_terms.contains(term),
            "{term}"
        );
    }

    let lab = play::<Quorum>("scenario=price", "100ms write priceless", "305ms", 1);
    expect_described(&lab, &["stored v2"]);
}

#[test]
fn a_write_under_way_makes_no_older_replica_look_new() {
    let commands = "0s crash 2; 0s crash 3; 1s write new; 1100ms restart 2";
    let lab = play::<Quorum>("scenario=none", commands, "1200ms", 1);
    let nodes = lab.view().cluster.nodes;
    let states = [1, 2].map(|id| (&*nodes[id].state, nodes[id].filled));
    assert_eq!(states, [("pending", true), ("current", false)]);
    let texts = texts(&lab, &[]);
    assert!(texts.iter().any(|text| text.ends_with("under way")));
}
