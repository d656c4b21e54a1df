//! Inspecting the nodes, messages and network of every system.

use faultline_sim::{Span, Time};
use faultline_systems::{Lab, LogEntry, SystemInfo, Values, registry};
use faultline_systems::{MessageEnd, NetworkReport};
use faultline_view::NodeStatus;

/// A run of a system, 1 ms after its start.
fn just_started(info: &SystemInfo) -> Lab {
    let mut lab = (info.start)(&Values::defaults(info.params), 1);
    lab.seek(Time::from_millis(1), u64::MAX);
    lab
}

fn apply_now(lab: &mut Lab, text: &str) {
    let now = lab.now();
    lab.insert(now, text)
        .unwrap_or_else(|error| panic!("{text}: {error}"));
    // A command applies after all the events that are due at its time.
    lab.seek(now, u64::MAX);
}

/// Steps until a message is in flight, and returns its ID.
fn next_message(lab: &mut Lab) -> String {
    let mut seen = lab.last_entry() + 1;
    loop {
        let sent = |entry: &&LogEntry| entry.kind == "sent" && entry.arrives > Some(lab.now());
        let page = lab.trace(seen, 1_000);
        if let Some(sent) = page.iter().find(sent) {
            return sent.message.as_ref().unwrap().to_string();
        }
        seen = lab.last_entry() + 1;
        assert!(lab.step(), "{} sends nothing", lab.info().name);
    }
}

#[test]
fn every_node_of_every_system_shows_what_it_holds() {
    for info in registry() {
        let mut lab = just_started(info);
        lab.seek(Time::from_secs(2), u64::MAX);
        for name in lab.node_names() {
            let report = lab.inspect(&name).unwrap();
            assert_eq!(report.name, name);
            assert_eq!(report.status, NodeStatus::Up, "{} {name}", info.name);
            assert!(!report.state.is_empty(), "{} {name}", info.name);
            let fields = report.state.iter().chain(&report.disk);
            for (field, value) in fields {
                assert!(!field.is_empty() && !value.is_empty(), "{field}: {value}");
            }
            assert!(report.timers.is_sorted_by_key(|timer| timer.due));
            assert!(report.timers.iter().all(|timer| timer.due >= lab.now()));
        }
        assert_eq!(lab.inspect("nobody"), None, "{}", info.name);
    }
}

#[test]
fn a_node_that_is_down_shows_only_its_disk() {
    for info in registry() {
        let mut lab = just_started(info);
        let name = lab.node_names().last().unwrap().to_string();
        let before = lab.inspect(&name).unwrap();
        apply_now(&mut lab, &format!("crash {name}"));
        let down = lab.inspect(&name).unwrap();
        assert_eq!(down.status, NodeStatus::Down, "{}", info.name);
        assert!(down.state.is_empty() && down.timers.is_empty(), "{down:?}");
        assert_eq!(down.disk, before.disk, "{}", info.name);
        apply_now(&mut lab, &format!("restart {name}"));
        apply_now(&mut lab, &format!("slow {name} 3"));
        apply_now(&mut lab, &format!("pause {name}"));
        let paused = lab.inspect(&name).unwrap();
        assert_eq!((paused.status, paused.slowness), (NodeStatus::Paused, 3.0));
    }
}

#[test]
fn a_message_is_followed_to_its_end() {
    for info in registry() {
        for fault in ["", "drop ", "duplicate ", "delay "] {
            let mut lab = just_started(info);
            let id = next_message(&mut lab);
            let in_flight = lab.message(&id).unwrap();
            assert_eq!((&*in_flight.id, in_flight.end.as_ref()), (&*id, None));
            assert!(!in_flight.kind.is_empty() && in_flight.from != in_flight.to);
            let mut arrives = in_flight.arrives.unwrap();
            match fault {
                "" => {}
                "delay " => {
                    apply_now(&mut lab, &format!("delay {id} 50ms"));
                    arrives += Span::from_millis(50);
                }
                _ => apply_now(&mut lab, &format!("{fault}{id}")),
            }
            lab.seek(arrives, u64::MAX);
            let ended = lab.message(&id).unwrap();
            assert_eq!(
                (ended.kind, ended.to),
                (in_flight.kind, in_flight.to),
                "{fault}{id}"
            );
            assert_eq!(
                (ended.sent, ended.fields),
                (in_flight.sent, in_flight.fields)
            );
            match ended.end.unwrap() {
                MessageEnd::Lost { why, .. } => assert_eq!(fault, "drop ", "{why}"),
                MessageEnd::Delivered { at } => assert_eq!(at, arrives, "{fault}{id}"),
            }
        }
    }
}

#[test]
fn a_duplicate_has_the_same_contents_as_its_original() {
    for info in registry() {
        let mut lab = just_started(info);
        let id = next_message(&mut lab);
        let original = lab.message(&id).unwrap();
        apply_now(&mut lab, &format!("duplicate {id}"));
        let entries = lab.trace(1, usize::MAX);
        let copy = entries.iter().find(|entry| entry.kind == "duplicated");
        let copy = copy.unwrap().message.as_ref().unwrap().to_string();
        apply_now(&mut lab, &format!("drop {copy}"));
        let report = lab.message(&copy).unwrap();
        assert!(report.copy && matches!(report.end, Some(MessageEnd::Lost { .. })));
        assert_eq!(
            (report.kind, report.fields),
            (original.kind, original.fields)
        );
    }
}

#[test]
fn the_network_report_shows_the_faults_in_force() {
    for info in registry() {
        let mut lab = just_started(info);
        let names = lab.node_names();
        assert!(lab.network().parts.is_empty(), "{}", info.name);
        apply_now(&mut lab, &format!("partition {}", names[0]));
        apply_now(&mut lab, "loss 12.5");
        apply_now(&mut lab, "duplication 30%");
        apply_now(&mut lab, "latency 5-15ms");
        let latency = (Span::from_millis(5), Some(Span::from_millis(15)));
        let expected = NetworkReport {
            parts: vec![names[..1].to_vec(), names[1..].to_vec()],
            loss_percent: 12.5,
            duplicate_percent: 30.0,
            latency,
        };
        assert_eq!(lab.network(), expected, "{}", info.name);
        apply_now(&mut lab, "heal");
        assert!(lab.network().parts.is_empty(), "{}", info.name);
    }
}
