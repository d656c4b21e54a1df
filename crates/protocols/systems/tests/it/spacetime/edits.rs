//! Tests messages that commands have changed, and the commands that dragging an arrow produces.

use faultline_sim::{Span, Time};
use faultline_systems::LogEntry;
use faultline_systems::{MessageEdit, message_command};
use faultline_view::{DropPlace, MarkKind, MessageFate, SpaceTimeMessage};

use super::{full_diagram, lab, mark, message, place, run, seek, trace};

/// A transfer of the run without commands, with the middle of its flight.
fn transfer() -> (String, Time, Time) {
    let lab = run(&[], "2s");
    let entries = trace(&lab);
    let sent = |entry: &&LogEntry| entry.kind == "sent" && &*entry.label == "Transfer";
    let entry = entries.iter().filter(sent).nth(20).expect("a transfer");
    let arrives = entry.arrives.expect("it arrives");
    let middle = Time(entry.at.as_nanos().midpoint(arrives.as_nanos()));
    (
        entry.message.as_deref().unwrap().to_string(),
        middle,
        arrives,
    )
}

#[test]
fn dropped_delayed_and_copied_messages_know_their_command() {
    let (id, middle, arrives) = transfer();
    let with = |text: &str| {
        let mut lab = lab(&[("keys", "200")], &[]);
        let command = place(&mut lab, middle, &format!("{text} "));
        seek(&mut lab, Time::from_secs(2));
        (full_diagram(&lab), command)
    };

    let (diagram, command) = with(&format!("drop {id}"));
    let arrow = message(&diagram, &id);
    assert_eq!(
        (arrow.command, arrow.arrives_ns),
        (Some(command), Some(arrives.as_nanos()))
    );
    assert_eq!(
        arrow.fate,
        MessageFate::Dropped {
            at_ns: middle.as_nanos(),
            why: "dropped in flight".into(),
            place: DropPlace::OnTheWay,
        }
    );

    let (diagram, command) = with(&format!("delay {id} 300ms"));
    let arrow = message(&diagram, &id);
    let late = (arrives + Span::from_millis(300)).as_nanos();
    assert_eq!(
        (arrow.command, arrow.arrives_ns),
        (Some(command), Some(late))
    );
    assert_eq!(arrow.planned_ns, Some(arrives.as_nanos()));
    assert_eq!(arrow.fate, MessageFate::Delivered { at_ns: late });

    let (diagram, command) = with(&format!("duplicate {id}"));
    let edited: Vec<&SpaceTimeMessage> = diagram
        .messages
        .iter()
        .filter(|arrow| arrow.command == Some(command))
        .collect();
    assert_eq!(edited.len(), 2, "the message and its copy: {edited:?}");
    assert_eq!((edited[0].copy, edited[1].copy), (false, true));
    assert_eq!(edited[0].label, edited[1].label);
    assert_eq!(
        edited[1].fate,
        MessageFate::Delivered {
            at_ns: arrives.as_nanos()
        }
    );
    assert_eq!(
        mark(&diagram, &format!("duplicate {id}")).kind,
        MarkKind::Message
    );
}

#[test]
fn a_held_message_is_in_flight_until_it_is_delivered_even_after_rewinding() {
    let (id, middle, arrives) = transfer();
    let held = arrives + Span::from_millis(100);
    let late = arrives + Span::from_millis(300);
    let mut lab = lab(&[("keys", "200")], &[]);
    let hold = place(&mut lab, middle, &format!("hold {id}"));
    let deliver = place(&mut lab, late, &format!("deliver {id}"));
    seek(&mut lab, held);
    let waiting = (full_diagram(&lab), lab.fingerprint());
    assert_eq!(message(&waiting.0, &id).fate, MessageFate::InFlight);
    assert_eq!(
        mark(&waiting.0, &format!("hold {id}")).kind,
        MarkKind::Message
    );

    seek(&mut lab, late);
    let arrow = message(&full_diagram(&lab), &id).clone();
    assert_eq!(
        arrow.fate,
        MessageFate::Delivered {
            at_ns: late.as_nanos()
        }
    );
    assert_eq!(arrow.planned_ns, Some(arrives.as_nanos()));

    seek(&mut lab, held);
    assert_eq!((full_diagram(&lab), lab.fingerprint()), waiting);
    assert!(lab.remove(deliver) && lab.remove(hold));
    seek(&mut lab, Time::from_secs(2));
    assert_eq!(lab.fingerprint(), run(&[], "2s").fingerprint());
}

/// Dragging, dropping and duplicating an arrow each have the effect shown, to the nanosecond.
#[test]
fn edits_of_arrows_do_what_they_show() {
    let mut lab = run(&[], "2s");
    let diagram = full_diagram(&lab);
    let (id, middle, arrives) = transfer();
    let arrow = message(&diagram, &id).clone();
    let later = arrives + Span::from_nanos(123_456_789);

    let (at, text) = message_command(&arrow, MessageEdit::ArriveAt(later)).unwrap();
    let command = place(&mut lab, at, &text);
    let delayed = message(&full_diagram(&lab), &id).clone();
    assert_eq!(delayed.end_ns(), later.as_nanos());
    assert_eq!(delayed.planned_ns, Some(arrives.as_nanos()));
    // A second drag edits the same command, whose delay counts from the original arrival.
    let sooner = arrives + Span::from_nanos(7);
    let (at, text) = message_command(&delayed, MessageEdit::ArriveAt(sooner)).unwrap();
    lab.edit(command, at, &text).unwrap();
    assert_eq!(
        message(&full_diagram(&lab), &id).end_ns(),
        sooner.as_nanos()
    );
    let early = message_command(&delayed, MessageEdit::ArriveAt(arrives));
    assert!(
        early
            .unwrap_err()
            .to_string()
            .contains("cannot arrive before")
    );
    assert!(lab.remove(command));
    assert_eq!(full_diagram(&lab), diagram, "taken back, it is as it was");

    for (at, expected) in [
        (middle, middle.as_nanos()),
        (Time::ZERO, arrow.sent_ns),
        (Time::from_secs(9), arrives.as_nanos() - 1),
    ] {
        let (at, text) = message_command(&arrow, MessageEdit::DropAt(at)).unwrap();
        let command = place(&mut lab, at, &text);
        let dropped = message(&full_diagram(&lab), &id).clone();
        assert_eq!(
            (dropped.end_ns(), dropped.command),
            (expected, Some(command))
        );
        assert!(lab.remove(command));
    }

    let (at, text) = message_command(&arrow, MessageEdit::Duplicate).unwrap();
    place(&mut lab, at, &text);
    let copied = full_diagram(&lab);
    let copies = copied.messages.iter().filter(|arrow| arrow.copy);
    assert_eq!(copies.count(), 1);

    let lossy = full_diagram(&run(&[("1s", "loss 50")], "1100ms"));
    let mut lost = lossy
        .messages
        .iter()
        .filter(|arrow| arrow.arrives_ns.is_none());
    let lost = lost.next().expect("a lost message");
    let refused = message_command(lost, MessageEdit::Duplicate);
    assert!(
        refused
            .unwrap_err()
            .to_string()
            .contains("lost on the link")
    );
}
