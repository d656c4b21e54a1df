//! Diagrams of real runs of the sharding system, compared with their traces.

use std::collections::BTreeMap;

use faultline_sim::Time;
use faultline_systems::sharding::{INFO, Sharding};
use faultline_systems::{Lab, LogEntry, Values};
use faultline_systems::{SpaceTimeModel, Window, space_time};
use faultline_view::{
    DropPlace, MarkKind, MessageFate, NodeStatus, OTHERS, Selection, SpaceTime, SpaceTimeMark,
    SpaceTimeMessage, Tone,
};

mod edits;
mod following;

const SEED: u64 = 42;

fn lab(set: &[(&str, &str)], commands: &[(&str, &str)]) -> Lab {
    let values = Values::parse(INFO.params, set).unwrap();
    let mut lab = Lab::start::<Sharding>(&values, SEED);
    for (at, text) in commands {
        place(&mut lab, at.parse().unwrap(), text);
    }
    lab
}

fn place(lab: &mut Lab, at: Time, text: &str) -> u64 {
    lab.insert(at, text)
        .unwrap_or_else(|error| panic!("{text}: {error}"))
}

fn seek(lab: &mut Lab, to: Time) {
    assert!(lab.seek(to, 10_000_000).reached);
}

/// Runs with commands until a time.
fn run(commands: &[(&str, &str)], until: &str) -> Lab {
    let mut lab = lab(&[("keys", "200")], commands);
    seek(&mut lab, until.parse().unwrap());
    lab
}

/// A window that is large enough to show the whole run.
fn full_window(lab: &Lab) -> Window {
    Window {
        from: Time::ZERO,
        to: lab.now(),
        lanes: 100,
        messages: usize::MAX,
        selected: Selection::None,
    }
}

fn full_diagram(lab: &Lab) -> SpaceTime {
    space_time(lab, &full_window(lab))
}

fn trace(lab: &Lab) -> Vec<LogEntry> {
    lab.trace(1, usize::MAX)
}

fn message<'d>(diagram: &'d SpaceTime, id: &str) -> &'d SpaceTimeMessage {
    let mut messages = diagram.messages.iter();
    messages
        .find(|arrow| &*arrow.id == id)
        .expect("the message")
}

fn mark<'d>(diagram: &'d SpaceTime, label: &str) -> &'d SpaceTimeMark {
    let mut marks = diagram.marks.iter();
    marks.find(|mark| &*mark.label == label).expect("the mark")
}

/// The discrepancies between a diagram of a whole run and its trace.
fn discrepancies(diagram: &SpaceTime, entries: &[LogEntry]) -> Vec<String> {
    let mut discrepancies = Vec::new();
    let mut by_id: BTreeMap<&str, &SpaceTimeMessage> = BTreeMap::new();
    for arrow in &diagram.messages {
        if by_id.insert(&arrow.id, arrow).is_some() {
            discrepancies.push(format!("{} is drawn twice", arrow.id));
        }
    }
    let mut expected: BTreeMap<&str, MessageFate> = BTreeMap::new();
    for entry in entries {
        let Some(id) = entry.message.as_deref() else {
            continue;
        };
        let Some(arrow) = by_id.get(id) else {
            discrepancies.push(format!("{id} has no arrow"));
            continue;
        };
        let at_ns = entry.at.as_nanos();
        let ends = (diagram.lane_name(arrow.from), diagram.lane_name(arrow.to));
        let traced_ends = (
            entry.node.as_deref().unwrap_or_default(),
            entry.peer.as_deref().unwrap_or_default(),
        );
        match entry.kind {
            "sent" | "duplicated" => {
                if ends != traced_ends || arrow.sent_ns != at_ns {
                    discrepancies.push(format!("{id} begins elsewhere"));
                }
                if arrow.copy != (entry.kind == "duplicated") {
                    discrepancies.push(format!("{id} is a copy or is not"));
                }
                expected.insert(id, MessageFate::InFlight);
            }
            "delivered" => {
                if (ends.1, ends.0) != traced_ends {
                    discrepancies.push(format!("{id} goes elsewhere"));
                }
                expected.insert(id, MessageFate::Delivered { at_ns });
            }
            "dropped" => {
                let place = match &arrow.fate {
                    MessageFate::Dropped { place, .. } => *place,
                    _ => DropPlace::OnTheWay,
                };
                let why = entry.label.clone();
                expected.insert(id, MessageFate::Dropped { at_ns, why, place });
            }
            _ => {}
        }
    }
    for (id, fate) in expected {
        if by_id.get(id).is_some_and(|arrow| arrow.fate != fate) {
            discrepancies.push(format!("{id} meets another fate"));
        }
    }
    discrepancies
}

/// How many messages are originals, copies, delivered, dropped and in flight, in that order.
fn count_by_outcome(diagram: &SpaceTime) -> [u64; 5] {
    let count = |predicate: &dyn Fn(&SpaceTimeMessage) -> bool| {
        diagram
            .messages
            .iter()
            .filter(|arrow| predicate(arrow))
            .count() as u64
    };
    [
        count(&|arrow| !arrow.copy),
        count(&|arrow| arrow.copy),
        count(&|arrow| matches!(arrow.fate, MessageFate::Delivered { .. })),
        count(&|arrow| matches!(arrow.fate, MessageFate::Dropped { .. })),
        count(&|arrow| arrow.fate == MessageFate::InFlight),
    ]
}

/// Runs with every kind of fault.
fn runs_with_faults() -> Vec<Lab> {
    vec![
        run(&[], "3s"),
        run(&[("1100ms", "crash B"), ("1400ms", "restart B")], "2s"),
        run(&[("1050ms", "pause D"), ("1300ms", "resume D")], "1500ms"),
        run(&[("1050ms", "partition A,B|C"), ("1200ms", "heal")], "2s"),
        run(&[("0s", "loss 20"), ("500ms", "latency 5-400ms")], "2345ms"),
        run(
            &[("1s", "crash client"), ("1100ms", "restart client")],
            "2s",
        ),
    ]
}

#[test]
fn every_message_has_its_arrow() {
    for lab in runs_with_faults() {
        let diagram = full_diagram(&lab);
        let found = discrepancies(&diagram, &trace(&lab));
        assert!(found.is_empty(), "{:?}: {found:#?}", lab.commands());
        let counts = lab.scene::<Sharding>().world.counts();
        assert!(counts.sent > 150, "{counts:?}");
        let expected = [
            counts.sent,
            counts.duplicated,
            counts.delivered,
            counts.dropped,
            counts.in_flight,
        ];
        assert_eq!(count_by_outcome(&diagram), expected, "{:?}", lab.commands());
        assert_eq!(diagram.hidden, 0);
    }
}

type Damage = fn(&mut SpaceTime);

/// The check above must detect damage, or it proves nothing.
#[test]
fn the_check_of_arrows_detects_damage() {
    let lab = run(&[("1s", "loss 20")], "1500ms");
    let entries = trace(&lab);
    let good = full_diagram(&lab);
    let breaks: [(&str, Damage); 6] = [
        ("has no arrow", |data| drop(data.messages.remove(7))),
        ("is drawn twice", |data| {
            let arrow = data.messages[7].clone();
            data.messages.push(arrow);
        }),
        ("begins elsewhere", |data| data.messages[7].sent_ns += 1),
        ("goes elsewhere", |data| {
            let arrow = &mut data.messages[7];
            core::mem::swap(&mut arrow.from, &mut arrow.to);
        }),
        ("meets another fate", |data| {
            data.messages[7].fate = MessageFate::InFlight;
        }),
        ("is a copy", |data| data.messages[7].copy = true),
    ];
    for (expected, damage) in breaks {
        let mut bad = good.clone();
        damage(&mut bad);
        let found = discrepancies(&bad, &entries);
        assert!(
            found.iter().any(|fault| fault.contains(expected)),
            "{found:?}"
        );
    }
}

#[test]
fn lanes_are_the_nodes_with_their_names_and_colours() {
    let lab = run(&[], "3s");
    let diagram = full_diagram(&lab);
    let names: Vec<&str> = diagram.lanes.iter().map(|lane| &*lane.name).collect();
    assert_eq!(names, ["client", "A", "B", "C", "D"]);
    assert_eq!(diagram.lanes[1].tone, Tone::Series(0));
    assert_eq!(diagram.lanes[4].since_ns, 1_000_000_000, "D joined then");
    let planned = mark(&diagram, "add D");
    assert_eq!((planned.at_ns, planned.command), (1_000_000_000, None));
    let transfer = diagram
        .messages
        .iter()
        .find(|arrow| arrow.label.starts_with("Transfer key_"));
    let transfer = transfer.expect("a transfer names its key");
    assert_eq!(transfer.tone, diagram.lanes[transfer.from as usize].tone);
}

#[test]
fn crashes_pauses_and_partitions_have_their_spans() {
    let lab = run(
        &[
            ("1100ms", "crash B"),
            ("1200ms", "pause C"),
            ("1300ms", "restart B"),
            ("1350ms", "partition A,C|B"),
            ("1400ms", "crash C"),
            ("1500ms", "partition A|B"),
            ("1600ms", "heal"),
            ("1700ms", "pause A"),
            ("1800ms", "resume B"),
        ],
        "2s",
    );
    let diagram = full_diagram(&lab);
    let spans = |lane: usize| -> Vec<(u64, Option<u64>, NodeStatus)> {
        let stops = diagram.lanes[lane].stops.iter();
        let ms = |ns: u64| ns / 1_000_000;
        stops
            .map(|stop| (ms(stop.from_ns), stop.to_ns.map(ms), stop.status))
            .collect()
    };
    assert_eq!(spans(2), [(1100, Some(1300), NodeStatus::Down)]);
    assert_eq!(
        spans(3),
        [
            (1200, Some(1400), NodeStatus::Paused),
            (1400, None, NodeStatus::Down)
        ]
    );
    assert_eq!(spans(1), [(1700, None, NodeStatus::Paused)]);
    let sides: Vec<&[u32]> = diagram
        .partitions
        .iter()
        .map(|split| &*split.sides)
        .collect();
    // The client and D are named in no group, so they form a group of their own.
    assert_eq!(sides, [[2, 0, 1, 0, 2], [2, 0, 1, 2, 2]]);
    assert_eq!(diagram.partitions[0].to_ns, Some(1_500_000_000));
    assert_eq!(diagram.partitions[1].to_ns, Some(1_600_000_000));
    assert_eq!(mark(&diagram, "crash B").lane, Some(2));
    assert_eq!(mark(&diagram, "crash B").kind, MarkKind::Crash);
    assert_eq!(mark(&diagram, "heal").lane, None);
    let refused = mark(&diagram, "resume B").refused.as_deref();
    assert_eq!(refused, Some("node B is not paused"));
    let commands = diagram.marks.iter().filter(|mark| mark.command.is_some());
    assert_eq!(commands.count(), 9);
    assert_eq!(diagram.marks.len(), 10, "the planned change is a mark too");
}

#[test]
fn a_lost_message_ends_where_it_was_dropped() {
    let places = |commands: &[(&str, &str)], until: &str| {
        let diagram = full_diagram(&run(commands, until));
        let mut places: Vec<DropPlace> = Vec::new();
        for arrow in &diagram.messages {
            if let MessageFate::Dropped { place, .. } = arrow.fate
                && !places.contains(&place)
            {
                places.push(place);
            }
        }
        places
    };
    assert_eq!(places(&[("1s", "loss 20")], "2s"), [DropPlace::OnTheWay]);
    assert_eq!(
        places(&[("1s", "crash C")], "2s"),
        [DropPlace::AtTheReceiver]
    );
    assert_eq!(
        places(&[("1s", "partition A|B,C")], "2s"),
        [DropPlace::AtTheCut]
    );
}

#[test]
fn a_message_for_a_paused_node_arrives_before_it_is_handled() {
    let diagram = full_diagram(&run(&[("1050ms", "pause D"), ("1300ms", "resume D")], "2s"));
    let waited = diagram.messages.iter().filter(|arrow| {
        let at = match arrow.fate {
            MessageFate::Delivered { at_ns } => at_ns,
            _ => return false,
        };
        at == 1_300_000_000 && arrow.arrives_ns.is_some_and(|arrives| arrives < at)
    });
    assert!(waited.count() > 3);
}

#[test]
fn dense_windows_are_thinned_steadily() {
    let lab = run(&[], "3s");
    let full = full_diagram(&lab);
    let total = full.messages.len();
    let mut model = SpaceTimeModel::new();
    model.update(&lab, usize::MAX);
    let selected = full.messages[total / 2].id.clone();
    let thin = |model: &mut SpaceTimeModel, from: u64, limit: usize| {
        model.diagram(
            lab.now(),
            &Window {
                from: Time::from_millis(from),
                to: Time::from_secs(3),
                messages: limit,
                selected: Selection::Message(selected.clone()),
                ..full_window(&lab)
            },
        )
    };
    for limit in [0, 10, 100, total / 2, total] {
        let diagram = thin(&mut model, 0, limit);
        assert!(diagram.messages.len() <= limit + 1, "{limit}");
        assert_eq!(diagram.messages.len() as u64 + diagram.hidden, total as u64);
        assert!(diagram.selected_message().is_some(), "{limit}");
        assert!(limit < 100 || diagram.messages.len() * 4 > limit, "{limit}");
    }
    // Moving a window a little later does not change which messages the thinning keeps.
    let first = thin(&mut model, 0, 200);
    let other = thin(&mut model, 5, 200);
    let kept = other
        .messages
        .iter()
        .filter(|message| first.messages.contains(message));
    assert_eq!(kept.count(), other.messages.len());
}

#[test]
fn with_too_many_nodes_the_selected_and_faulty_ones_get_the_lanes() {
    let mut lab = run(&[("1100ms", "crash C")], "1500ms");
    let mut model = SpaceTimeModel::new();
    model.update(&lab, usize::MAX);
    let window = |selected| Window {
        lanes: 2,
        selected,
        ..full_window(&lab)
    };
    let names = |diagram: &SpaceTime| -> Vec<String> {
        diagram
            .lanes
            .iter()
            .map(|lane| lane.name.to_string())
            .collect()
    };
    let diagram = model.diagram(lab.now(), &window(Selection::Node("client".into())));
    assert_eq!(names(&diagram), ["client", "C"]);
    assert_eq!(diagram.others, 3);
    assert_eq!(diagram.partitions.len(), 0);
    assert!(diagram.messages.iter().any(|arrow| arrow.to == OTHERS));
    assert!(
        !diagram
            .messages
            .iter()
            .any(|arrow| arrow.to == OTHERS && arrow.from == OTHERS)
    );
    // Without a selection, the lanes that were shown before stay.
    let again = model.diagram(lab.now(), &window(Selection::None));
    assert_eq!(names(&again), ["client", "C"]);
    let late = Window {
        from: Time::from_millis(1_200),
        ..window(Selection::None)
    };
    let later = model.diagram(lab.now(), &late);
    assert_eq!(names(&later), ["client", "C"]);
    seek(&mut lab, Time::from_secs(2));
    model.update(&lab, usize::MAX);
    assert_eq!(names(&model.diagram(lab.now(), &late)), ["client", "C"]);
}

#[test]
fn timers_close_together_are_one_tick() {
    let lab = run(&[], "3s");
    let diagram = full_diagram(&lab);
    let fired = trace(&lab)
        .into_iter()
        .filter(|entry| matches!(entry.kind, "timer_fired" | "noted" | "disk_written"));
    let counted: u64 = diagram
        .events
        .iter()
        .map(|event| u64::from(event.count))
        .sum();
    assert_eq!(counted, fired.count() as u64);
    assert!(diagram.events.len() <= 5 * 256, "{}", diagram.events.len());
    assert!(diagram.events.iter().any(|event| event.count > 1));
}

#[test]
fn degenerate_windows_are_drawn_without_panicking() {
    let lab = run(&[("1100ms", "crash B")], "1500ms");
    let mut model = SpaceTimeModel::new();
    let nothing = model.diagram(Time::ZERO, &full_window(&lab));
    assert!(nothing.lanes.is_empty() && nothing.messages.is_empty());
    model.update(&lab, 0);
    model.update(&lab, usize::MAX);
    for (from, to) in [(0, 0), (5, 1), (u64::MAX - 1, u64::MAX), (0, u64::MAX)] {
        let window = Window {
            from: Time(from),
            to: Time(to),
            lanes: 0,
            messages: 0,
            selected: Selection::Mark("none".into()),
        };
        let diagram = model.diagram(lab.now(), &window);
        assert!(diagram.from_ns <= diagram.to_ns && diagram.lanes.len() == 1);
    }
}
