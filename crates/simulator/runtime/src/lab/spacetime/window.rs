//! Builds the diagram for a window of a run's history, sampling it where it is too dense.
//!
//! The work stays bounded in a large cluster: the number of lanes is limited, and heavy traffic is
//! drawn from a sample of about one message in 16, 64 or 256.

use faultline_sim::{MessageId, Time};
use faultline_view::{
    Label, LaneEvent, MarkKind, OTHERS, PartitionSpan, Selection, SpaceTime, SpaceTimeLane,
    SpaceTimeMessage, Tone, choose_lanes,
};
use litemap::LiteMap;

use super::history::History;
use super::records::{MessageRecord, RANK_MAX};
use super::{SpaceTimeModel, Window, faults};

/// The maximum number of ticks for local events, in a whole diagram and on one lane.
const EVENTS_MAX: u64 = 2_000;
const EVENTS_PER_LANE: u64 = 128;

/// The busiest nodes are determined from a sample of at least this many messages.
const MIN_SAMPLE_SIZE: usize = 1_000;

/// State that one diagram carries over to the next.
#[derive(Clone, Debug, Default)]
pub struct Drawn {
    /// The IDs of the nodes that had lanes, so that the choice among many nodes stays stable.
    lanes: Vec<u32>,
    /// The messages' labels, in trace order. Most are drawn again in the next frame, and formatting
    /// them is slower than looking them up.
    pub labels: Vec<MessageText>,
}

/// A message's formatted ID and label.
#[derive(Clone, Debug)]
pub struct MessageText {
    /// The trace entry with which it began.
    entry: u64,
    id: Label,
    label: Label,
}

/// Which lanes are shown, and where.
struct Lanes {
    /// The IDs of the nodes that are shown.
    shown: Vec<u32>,
    /// Each node's position among those shown; [`OTHERS`] if it is not shown.
    positions: Vec<u32>,
}

impl Lanes {
    fn position(&self, lane: u32) -> u32 {
        self.positions.get(lane as usize).copied().unwrap_or(OTHERS)
    }
}

pub fn draw(model: &SpaceTimeModel, cursor: Time, window: &Window) -> (SpaceTime, Drawn) {
    let history = &model.history;
    let (from, to) = (window.from, window.to.max(window.from));
    let mut stops = faults::stops(model);
    let marks = faults::marks(model, from, to);
    let faulted: Vec<u32> = marks.iter().filter_map(|mark| mark.lane).collect();
    let lanes = select_lanes(model, window, &faulted);
    let (messages, labels) = messages(model, window, &lanes);
    let all = history.count(from, to);
    let hidden = all.saturating_sub(messages.len()) as u64;
    let names = history.names().0;
    let others = names.len() - lanes.shown.len();
    let shown = lanes.shown.iter().map(|&lane| {
        let name = names[lane as usize].clone();
        SpaceTimeLane {
            label: name.clone(),
            tone: model.tone(lane).unwrap_or(Tone::Ink),
            since_ns: history.since(lane).as_nanos(),
            stops: stops.remove(&lane).unwrap_or_default(),
            name,
        }
    });
    let splits = faults::splits(model).into_iter();
    let partitions = splits.map(|split| PartitionSpan {
        from_ns: split.from.as_nanos(),
        to_ns: split.to.map(Time::as_nanos),
        label: split.label,
        sides: lanes
            .shown
            .iter()
            .map(|&lane| split.sides[lane as usize])
            .collect(),
    });
    let diagram = SpaceTime {
        title: "".into(),
        lanes: shown.collect(),
        others: others as u32,
        from_ns: from.as_nanos(),
        to_ns: to.as_nanos(),
        cursor_ns: cursor.as_nanos(),
        known_ns: history.known().max(cursor).as_nanos(),
        since_ns: history.kept_from().as_nanos(),
        messages,
        events: events(history, from, to, &lanes),
        marks: marks
            .into_iter()
            .map(|mut mark| {
                let position = mark.lane.map(|lane| lanes.position(lane));
                mark.lane = position.filter(|position| *position != OTHERS);
                mark
            })
            .collect(),
        partitions: partitions.collect(),
        unexplained: None,
        hidden,
        selected: window.selected.clone(),
    };
    let lanes = lanes.shown;
    (diagram, Drawn { lanes, labels })
}

/// Chooses the lanes to show. If not all fit, selected nodes come first, then those with faults,
/// then those shown before, then the busiest.
fn select_lanes(model: &SpaceTimeModel, window: &Window, faulted: &[u32]) -> Lanes {
    const FAULTED_WEIGHT: u32 = 1 << 30;
    const SHOWN_BEFORE_WEIGHT: u32 = 1 << 29;
    let history = &model.history;
    let count = history.names().0.len();
    let max_lanes = window.lanes.max(1);
    let chosen = if count <= max_lanes {
        vec![true; count]
    } else {
        let mut ranks = vec![(false, 0u32); count];
        let mut raise = |lane: u32, selected: bool, by: u32| {
            if let Some(rank) = ranks.get_mut(lane as usize) {
                rank.0 |= selected;
                rank.1 = rank.1.saturating_add(by);
            }
        };
        for lane in &model.previous.lanes {
            raise(*lane, false, SHOWN_BEFORE_WEIGHT);
        }
        let mut seen = faulted.to_vec();
        seen.sort_unstable();
        seen.dedup();
        for lane in seen {
            raise(lane, false, FAULTED_WEIGHT);
        }
        match &window.selected {
            Selection::Node(name) => raise(history.lane(name).unwrap_or(OTHERS), true, 0),
            Selection::Message(id) => {
                if let Some(message) = history.message(id) {
                    raise(message.from, true, 0);
                    raise(message.to, true, 0);
                }
            }
            Selection::Mark(_) | Selection::None => {}
        }
        // If these nodes fill the lanes exactly, there is no need to count traffic.
        let has_priority = |rank: &(bool, u32)| *rank != (false, 0);
        if ranks.iter().filter(|rank| has_priority(rank)).count() == max_lanes {
            ranks.iter().map(has_priority).collect()
        } else {
            for message in history.sample_messages(window.from, window.to, MIN_SAMPLE_SIZE) {
                for lane in [message.from, message.to] {
                    if let Some(rank) = ranks.get_mut(lane as usize) {
                        rank.1 = rank.1.saturating_add(1);
                    }
                }
            }
            choose_lanes(&ranks, max_lanes)
        }
    };
    let mut lanes = Lanes {
        shown: Vec::new(),
        positions: vec![OTHERS; count],
    };
    for (lane, _) in chosen.iter().enumerate().filter(|(_, chosen)| **chosen) {
        lanes.positions[lane] = lanes.shown.len() as u32;
        lanes.shown.push(lane as u32);
    }
    lanes
}

/// The messages to draw in a window, and their labels.
fn messages(
    model: &SpaceTimeModel,
    window: &Window,
    lanes: &Lanes,
) -> (Vec<SpaceTimeMessage>, Vec<MessageText>) {
    let names = model.history.names();
    let edits = edits(model);
    let command = |message: &MessageRecord| {
        let changed = message.original.filter(|_| message.by_fault);
        edits.get(&changed.unwrap_or(message.id)).copied()
    };
    let selected = match &window.selected {
        Selection::Message(id) => names.read_message(id).ok(),
        _ => None,
    };
    let is_pinned =
        |message: &MessageRecord| selected == Some(message.id) || command(message).is_some();
    let is_shown = |message: &MessageRecord| {
        lanes.position(message.from) != OTHERS || lanes.position(message.to) != OTHERS
    };
    let history = &model.history;
    let has_pinned = matches!(window.selected, Selection::Message(_)) || !edits.is_empty();
    // Try a sample first. If it has more visible messages than may be drawn, then it contains every
    // message that will be drawn. Otherwise, fall back to reading all of them.
    let enough = if has_pinned {
        usize::MAX
    } else {
        window.messages.saturating_mul(2)
    };
    let mut candidates = history.sample_messages(window.from, window.to, enough);
    candidates.retain(|message| is_shown(message));
    if candidates.len() <= window.messages {
        candidates = history.messages_of(&lanes.shown, window.from, window.to);
    }
    let min_rank = min_rank(candidates.iter().copied(), window.messages);
    let mut drawn = Vec::new();
    let mut labels = Vec::new();
    // `candidates` and the previous frame's labels are both in trace order, so one pass finds the
    // labels that can be reused.
    let mut before = model.previous.labels.iter().peekable();
    for message in candidates {
        if message.rank() < min_rank && !is_pinned(message) {
            continue;
        }
        while before.next_if(|text| text.entry < message.entry).is_some() {}
        let known = before.next_if(|text| text.entry == message.entry).cloned();
        let text = known.unwrap_or_else(|| MessageText {
            entry: message.entry,
            id: names.message(message.id).into(),
            label: message.label(names),
        });
        drawn.push(SpaceTimeMessage {
            id: text.id.clone(),
            from: lanes.position(message.from),
            to: lanes.position(message.to),
            sent_ns: message.sent.as_nanos(),
            arrives_ns: message.arrives.map(Time::as_nanos),
            planned_ns: message.planned.map(Time::as_nanos),
            label: text.label.clone(),
            // Use the sender's tone only if it is a series colour. Other tones show the node's
            // current state, which says nothing about a message that it sent earlier.
            tone: match model.tone(message.from) {
                Some(tone @ Tone::Series(_)) => tone,
                _ => Tone::Muted,
            },
            fate: message.fate.clone(),
            copy: message.original.is_some(),
            command: command(message),
        });
        labels.push(text);
    }
    (drawn, labels)
}

/// The ID of the last command that changed each message.
fn edits(model: &SpaceTimeModel) -> LiteMap<MessageId, u64> {
    let names = model.history.names();
    let message = |text: &str| names.read_message(faults::subject(text)?).ok();
    let commands = model.commands.iter();
    commands
        .filter(|command| {
            command.refused.is_none() && faults::kind(&command.text) == MarkKind::Message
        })
        .filter_map(|command| Some((message(&command.text)?, command.id)))
        .collect()
}

/// The lowest rank to draw, so that at most `limit` messages are drawn.
fn min_rank<'a>(messages: impl Iterator<Item = &'a MessageRecord>, limit: usize) -> u32 {
    let mut counts = [0usize; RANK_MAX as usize + 1];
    for message in messages {
        counts[message.rank() as usize] += 1;
    }
    let mut drawn = 0;
    for min_rank in (0..=RANK_MAX).rev() {
        drawn += counts[min_rank as usize];
        if drawn > limit {
            return min_rank + 1;
        }
    }
    0
}

/// The ticks for local events, one per lane and interval of time. The intervals do not depend on
/// where the window begins.
fn events(history: &History, from: Time, to: Time, lanes: &Lanes) -> Vec<LaneEvent> {
    let count = (EVENTS_MAX / lanes.shown.len().max(1) as u64).clamp(8, EVENTS_PER_LANE);
    let length = to.as_nanos() - from.as_nanos();
    let interval_ns = (length / count).max(1).next_power_of_two();
    let mut events: Vec<LaneEvent> = Vec::new();
    for (position, &lane) in (0..).zip(&lanes.shown) {
        let groups = history.locals(lane, (from, to), interval_ns);
        events.extend(
            groups.map(|([first, representative, last], count)| LaneEvent {
                id: first.entry,
                lane: position,
                from_ns: first.at.as_nanos(),
                to_ns: last.at.as_nanos(),
                count: count as u32,
                label: representative.label(),
                note: representative.is_note(),
            }),
        );
    }
    // In the order of the trace.
    events.sort_unstable_by_key(|event| event.id);
    events
}
