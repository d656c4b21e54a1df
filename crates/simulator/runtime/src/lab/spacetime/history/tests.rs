use faultline_sim::{Entry, EntryId, Kind, MessageId, NodeId, Time};
use faultline_view::MessageFate;

use super::History;

/// A made-up entry: A sends a message to B, or B receives it.
fn entry(id: u64, at: u64, delivered: bool, message: u64) -> Entry {
    let (from, to) = (NodeId(0), NodeId(1));
    let message = MessageId {
        from,
        number: message as u32,
    };
    let arrives = Some(Time(at + 10));
    let (node, kind) = if delivered {
        (to, Kind::Delivered { id: message, from })
    } else {
        let id = message;
        (from, Kind::Sent { id, to, arrives })
    };
    Entry {
        id: EntryId(id),
        cause: None,
        time: Time(at),
        node: Some(node),
        kind,
        payload: None,
    }
}

#[test]
fn memory_is_bounded_and_gaps_are_survived() {
    let mut history = History::default();
    history.learn_names(&["A".into(), "B".into()]);
    let mut id = 0;
    for number in 0..150_000u64 {
        for delivered in [false, true] {
            id += 1;
            history.take(&entry(id, number * 7, delivered, number));
        }
    }
    let (from, to) = (Time::ZERO, history.known());
    let retained = history.messages(from, to).count();
    assert!((60_000..=65_600).contains(&retained), "{retained}");
    assert!(history.kept_from() > Time(500_000));
    assert!(
        history
            .messages(from, to)
            .all(|message| message.fate != MessageFate::InFlight)
    );
    // Rewind to just after the start of the retained history, and then to before it.
    let at = Time(history.kept_from().0 + 70);
    history.forget_from(at);
    assert_eq!(history.messages(from, to).count(), 10);
    assert_eq!(history.next_id(), at.0 / 7 * 2 + 1);
    history.forget_from(Time(7));
    assert_eq!(
        (history.next_id(), history.messages(from, to).count()),
        (1, 0)
    );
    // After a gap in the trace, the history starts again.
    history.learn_names(&["A".into(), "B".into()]);
    history.take(&entry(1_000, 50, false, 1));
    history.take(&entry(1_001, 60, true, 1));
    assert_eq!(history.kept_from(), Time(50));
    assert_eq!(history.messages(from, to).count(), 1);
}

#[test]
fn a_sample_has_exactly_the_messages_of_a_minimum_rank() {
    let mut history = History::default();
    history.learn_names(&["A".into(), "B".into()]);
    let add_messages = |history: &mut History, from: u64, to: u64| {
        for number in from..to {
            history.take(&entry(2 * number + 1, number * 7, false, number));
            history.take(&entry(2 * number + 2, number * 7, true, number));
        }
    };
    let check_sample = |history: &History| {
        let (from, to) = (Time(700), history.known());
        let sample = history.sample_messages(from, to, 50);
        let sample: Vec<u64> = sample.into_iter().map(|message| message.entry).collect();
        let all = history
            .messages(from, to)
            .filter(|message| message.rank() >= 8);
        assert_eq!(sample, all.map(|message| message.entry).collect::<Vec<_>>());
        assert!((50..300).contains(&sample.len()), "{}", sample.len());
    };
    add_messages(&mut history, 0, 40_000);
    check_sample(&history);
    history.forget_from(Time(7 * 20_000));
    check_sample(&history);
    add_messages(&mut history, 20_000, 110_000);
    assert!(history.kept_from() > Time::ZERO);
    let few = history.sample_messages(Time(7 * 109_000), history.known(), 1_000);
    assert_eq!(few.len(), 1_000);
    check_sample(&history);
}

/// A synthetic entry for a hundred nodes: one of them sends, logs a note or writes to its disk.
fn busy_entry(id: u64) -> Entry {
    let node = NodeId((id * 7 % 100) as u32);
    let to = NodeId((id * 13 % 100) as u32);
    let kind = match id % 3 {
        0 => Kind::Sent {
            id: MessageId {
                from: node,
                number: id as u32,
            },
            to,
            arrives: Some(Time(id * 10 + 500)),
        },
        1 if id.is_multiple_of(8) => Kind::Noted {
            text: format!("note {id}"),
        },
        _ => Kind::DiskWritten,
    };
    Entry {
        id: EntryId(id),
        cause: None,
        time: Time(id * 10),
        node: Some(node),
        kind,
        payload: None,
    }
}

/// The per-lane indexes give the same results as a full scan.
#[test]
fn lane_indexes_agree_with_a_full_scan() {
    let names: Vec<_> = (0..100).map(|node| node.to_string().into()).collect();
    let mut history = History::default();
    history.learn_names(&names);
    let lanes = [3u32, 9, 21, 77];
    let mut all: Vec<Entry> = Vec::new();
    let check = |history: &History, all: &[Entry]| {
        let start = history.kept_from();
        let end = history.known();
        let middle = start.0.midpoint(end.0);
        for (from, to) in [(start, end), (Time(middle), Time(middle + 40_000))] {
            let is_selected = |node: NodeId| lanes.contains(&node.0);
            let found = history.messages_of(&lanes, from, to);
            let found: Vec<u64> = found.into_iter().map(|message| message.entry).collect();
            let expected = history.messages(from, to);
            let expected = expected.filter(|message| {
                is_selected(NodeId(message.from)) || is_selected(NodeId(message.to))
            });
            assert_eq!(
                found,
                expected.map(|message| message.entry).collect::<Vec<_>>()
            );
            for lane in lanes {
                let is_in_lane = |entry: &&Entry| {
                    let local = matches!(entry.kind, Kind::Noted { .. } | Kind::DiskWritten);
                    local
                        && entry.node == Some(NodeId(lane))
                        && from <= entry.time
                        && entry.time <= to
                };
                let expected: Vec<&Entry> = all.iter().filter(is_in_lane).collect();
                let expected: Vec<_> = expected
                    .chunk_by(|entry, other| entry.time.0 / 8_192 == other.time.0 / 8_192)
                    .map(|part| {
                        let note = part.iter().find_map(|entry| match &entry.kind {
                            Kind::Noted { text } => Some(text.clone()),
                            _ => None,
                        });
                        let name = note.unwrap_or_else(|| "disk written".to_owned());
                        let ends = [part[0], part[part.len() - 1]].map(|entry| entry.id.0);
                        (ends, name, part.len())
                    })
                    .collect();
                let found = history.locals(lane, (from, to), 8_192);
                let found: Vec<_> = found
                    .map(|([first, named, last], count)| {
                        let ends = [first.entry, last.entry];
                        (ends, named.label().to_string(), count)
                    })
                    .collect();
                assert_eq!(found, expected, "lane {lane}");
                assert!(found.len() > 3 && found.iter().any(|stretch| stretch.2 > 3));
            }
        }
    };
    let add_entries = |history: &mut History, all: &mut Vec<Entry>, ids: core::ops::Range<u64>| {
        for id in ids {
            history.take(&busy_entry(id));
            all.push(busy_entry(id));
        }
    };
    add_entries(&mut history, &mut all, 1..60_000);
    check(&history, &all);
    history.forget_from(Time(400_000));
    all.retain(|message| message.time < Time(400_000));
    check(&history, &all);
    add_entries(&mut history, &mut all, 40_000..400_000);
    assert!(history.kept_from() > Time::ZERO);
    check(&history, &all);
}
