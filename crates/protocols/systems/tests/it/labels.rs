//! Tests that captions and reference lines stay true under unusual settings and commands.

use faultline_systems::Lab;
use faultline_systems::breaker::Breaker;
use faultline_systems::bully::Bully;
use faultline_systems::gossip::Gossip;
use faultline_systems::quorum::Quorum;
use faultline_systems::rate_limit::RateLimit;
use faultline_systems::service::Service;
use faultline_systems::sharding::Sharding;
use faultline_systems::testing::{illegible, number, play, replay};
use faultline_view::display::{DisplayList, Geometry, Point, Size};
use faultline_view::mechanism::{self, Focus};
use faultline_view::sentences;

/// A phone, a laptop and a projector.
const SIZES: [(f32, f32); 3] = [(358.0, 340.0), (740.0, 390.0), (1240.0, 520.0)];

/// Asserts that `expected` is in the text alternative of the results or of the mechanism.
#[track_caller]
fn expect_described(lab: &Lab, expected: &str) {
    let view = lab.view();
    let description = [sentences::view(&view), sentences::mechanism(&view)]
        .concat()
        .join(" ");
    assert!(
        description.contains(expected),
        "no {expected:?} in {description}\n{}",
        replay(lab)
    );
}

/// The mechanism's text labels, each with its centre.
fn drawn_labels(lab: &Lab, (width, height): (f32, f32)) -> Vec<(String, Point)> {
    let mut list = DisplayList::new();
    mechanism::paint(
        &lab.view(),
        Size::new(width, height),
        &Focus::default(),
        &mut list,
    );
    let mut labels = Vec::new();
    for shape in list.shapes() {
        if let Geometry::Text(text) = &shape.geometry {
            labels.push((
                list.str(text.content).into(),
                list.text_bounds(text).center(),
            ));
        }
    }
    labels
}

#[test]
fn a_double_server_is_drawn_with_its_size_and_its_odds() {
    let lab = play::<Service>("nodes=7 policy=weighted", "0s size 1 2", "1ms", 1);
    for size in SIZES {
        let texts = drawn_labels(&lab, size);
        let count = |label| texts.iter().filter(|(text, _)| text == label).count();
        assert_eq!(
            ["2× size", "25%", "12.5%"].map(count),
            [1, 1, 6],
            "{size:?}"
        );
    }
}

#[test]
fn the_service_says_what_its_weights_and_its_client_do() {
    for (set, commands, expected) in [
        ("policy=weighted", "", "equal servers equally often"),
        (
            "policy=weighted",
            "1s size 1 2",
            "bigger servers more often",
        ),
        (
            "policy=weighted slow_node=1",
            "",
            "faster servers more often",
        ),
        ("policy=weighted", "1s slow 1 0.5", "by fixed weights"),
        ("policy=weighted", "1s launch 1 28 2", "by fixed weights"),
        ("policy=none nodes=1", "1s rate 7", "1 worker, 7 requests/s"),
        ("policy=none nodes=1", "1s add", "No load balancer"),
        ("policy=none arrivals=none", "1s add", "4 servers"),
        ("policy=none arrivals=none", "", "1 worker each"),
        (
            "phase=1",
            "1s launch 2 30 4; 1s requests 9",
            "4 workers, 9 at a time",
        ),
    ] {
        expect_described(&play::<Service>(set, commands, "2s", 1), expected);
    }
    let uneven = play::<Service>("", "1s size 1 2", "2s", 1);
    assert_eq!(number(&uneven, "latency_expected_ms"), 0.0);
}

#[test]
fn reference_lines_and_headlines_describe_the_run() {
    for (lab, expected) in [
        (
            play::<Gossip>("nodes=50", "0s loss 70; 1s update 1", "9s", 1),
            "Theory, with loss",
        ),
        (
            play::<Gossip>("", "0s crash 3; 1s update 1", "40s", 1),
            "Theory, without faults",
        ),
        (
            play::<Gossip>("", "0s crash 3; 1s update 1", "40s", 1),
            "all 3 live nodes",
        ),
        (
            play::<Gossip>("nodes=3 fanout=5", "", "1s", 1),
            "2 random peers",
        ),
        (
            play::<RateLimit>("capacity=20 refill=2", "", "9s", 1),
            "Sustained rate is at 2.",
        ),
        (
            play::<Bully>("nodes=5", "1s partition 1|2", "30s", 1),
            "with several leaders",
        ),
        (
            play::<Bully>("nodes=8", "5s crash leader", "30s", 1),
            "Node 7 is the leader",
        ),
        (play::<Sharding>("", "5s pause B", "6s", 1), "B: paused"),
        (
            play::<Sharding>("", "5s remove D", "9s", 1),
            "after node D left",
        ),
        (
            play::<Breaker>("clients=20", "1s slow server 4", "5s", 1),
            "Capacity now is at 25",
        ),
    ] {
        expect_described(&lab, expected);
    }
}

#[test]
fn sizes_error_rates_and_slow_refills_are_legible() {
    let mut labs = Vec::new();
    for set in [
        "nodes=3",
        "nodes=7",
        "nodes=40",
        "workers=4",
        "arrivals=none",
    ] {
        let commands = "0s size 1 2; 0s size 2 0.25; 0s size 3 4; 1s slow 2 3; 1s crash 3";
        labs.push(play::<Service>(
            &format!("policy=weighted rate=5 {set}"),
            commands,
            "2s",
            1,
        ));
    }
    for set in ["clients=1", "clients=20", "breaker=off"] {
        for commands in ["0s errors 12.5", "0s errors 100", "1s rate 0"] {
            labs.push(play::<Breaker>(set, commands, "6s", 1));
        }
    }
    for algorithm in [
        "token-bucket",
        "leaky-bucket",
        "fixed-window",
        "sliding-log",
        "sliding-counter",
    ] {
        for refill in [0.01, 0.5] {
            let set = format!("algorithm={algorithm} refill={refill}");
            labs.push(play::<RateLimit>(&set, "5s rate 0", "6s", 1));
        }
    }
    let problems = labs.iter().map(|lab| (replay(lab), illegible(lab)));
    let problems: Vec<_> = problems
        .filter(|(_, problems)| !problems.is_empty())
        .collect();
    assert!(problems.is_empty(), "{problems:#?}");
}

#[test]
fn a_crashed_replica_is_labelled_in_its_own_row() {
    let lab = play::<Quorum>("n=5", "1s crash 4; 1s crash 5", "2s", 1);
    assert_eq!(illegible(&lab), [""; 0]);
    for size in SIZES {
        let texts = drawn_labels(&lab, size);
        let replica = |(text, at): &(String, Point)| {
            Some((text.trim_start_matches("Node ").parse::<u32>().ok()?, at.y))
        };
        // A replica's name is level with its label, or heads it.
        let owner = |at: &Point| {
            let above = texts
                .iter()
                .filter_map(replica)
                .filter(|(_, y)| *y <= at.y + 3.0);
            above.map(|(number, _)| number).max()
        };
        let labels = texts.iter().filter(|(text, _)| text == "Crashed");
        let owners: Vec<_> = labels.filter_map(|(_, at)| owner(at)).collect();
        assert_eq!(owners, [4, 5], "{size:?}");
    }
}
