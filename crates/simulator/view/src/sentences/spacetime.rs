//! Writes the text alternative of a space-time diagram.

use super::words::{NAMED, Sentence, sentence};
use crate::number::push_moment;
use crate::panel::NodeStatus;
use crate::spacetime::{LaneEvent, MessageFate, SpaceTime, SpaceTimeMark, SpaceTimeMessage};

/// The number of decimals in a time: `FINE_DECIMALS` for a message that takes less than a
/// millisecond, and otherwise `DECIMALS`.
const DECIMALS: u32 = 3;
const FINE_DECIMALS: u32 = 6;

/// Describes the diagram: its extent, the selection, any failures, and then marks and messages if
/// there are few.
#[must_use]
pub fn space_time(data: &SpaceTime) -> Vec<String> {
    let mut out = Vec::new();
    let phrase = sentence().say(if data.title.is_empty() {
        "Space-time diagram"
    } else {
        &data.title
    });
    let nodes = data.lanes.len() + data.others as usize;
    let phrase = phrase.say(": ").count(nodes, "node").say(" from ");
    let phrase = moment(phrase, data.from_ns).say(" to ");
    let phrase = moment(phrase, data.to_ns).say(", ");
    let messages = data.messages.len() as u64 + data.hidden;
    let phrase = phrase.count(messages as usize, "message");
    out.push(moment(phrase.say(", cursor at "), data.cursor_ns).end());
    if data.hidden > 0 {
        let phrase = sentence().count(data.hidden as usize, "message");
        out.push(phrase.say(" not drawn").end());
    }
    if let Some(message) = data.selected_message() {
        out.push(as_sentence(|out| {
            push_space_time_message(out, data, message)
        }));
    }
    if let Some(mark) = data.selected_mark() {
        out.push(as_sentence(|out| push_space_time_mark(out, mark)));
    }
    if let Some(response) = &data.unexplained {
        let phrase = sentence()
            .say("Not linearizable: no valid order of operations explains the response to ");
        let phrase = phrase.say(data.lane_name(response.lane));
        out.push(end_with_interval(
            phrase,
            response.from_ns,
            Some(response.to_ns),
        ));
    }
    stops(data, &mut out);
    for span in data.partitions.iter().take(NAMED) {
        let phrase = sentence().say("Partition ").say(&span.label);
        out.push(end_with_interval(phrase, span.from_ns, span.to_ns));
    }
    if data.marks.len() <= NAMED {
        let marks = data.marks.iter();
        out.extend(marks.map(|mark| as_sentence(|out| push_space_time_mark(out, mark))));
    }
    if data.messages.len() <= NAMED {
        for message in &data.messages {
            out.push(as_sentence(|out| {
                push_space_time_message(out, data, message)
            }));
        }
    }
    out
}

/// "Node B is down from 1.5 s to 2 s."
fn stops(data: &SpaceTime, out: &mut Vec<String>) {
    let stops = data
        .lanes
        .iter()
        .flat_map(|lane| lane.stops.iter().map(move |stop| (lane, stop)));
    for (lane, stop) in stops.take(NAMED) {
        let state = match stop.status {
            NodeStatus::Down => " is down",
            NodeStatus::Paused | NodeStatus::Up => " is paused",
        };
        let phrase = sentence().node(&lane.name).say(state);
        out.push(end_with_interval(phrase, stop.from_ns, stop.to_ns));
    }
}

fn end_with_interval(phrase: Sentence, from: u64, to: Option<u64>) -> String {
    let phrase = moment(phrase.say(" from "), from);
    match to {
        Some(to) => moment(phrase.say(" to "), to).end(),
        None => phrase.say(" onwards").end(),
    }
}

fn moment(mut phrase: Sentence, ns: u64) -> Sentence {
    push_moment(&mut phrase.0, ns, DECIMALS);
    phrase
}

fn as_sentence(write: impl FnOnce(&mut String)) -> String {
    let mut phrase = sentence();
    write(&mut phrase.0);
    phrase.end()
}

/// Appends "Transfer key_7 from Node A to Node D, sent at 1.002 s, arrives at 1.034 s".
pub fn push_space_time_message(out: &mut String, data: &SpaceTime, message: &SpaceTimeMessage) {
    out.push_str(if message.label.is_empty() {
        "A message"
    } else {
        &message.label
    });
    if message.copy {
        out.push_str(", a duplicate,");
    }
    out.push_str(" from ");
    push_lane(out, data, message.from);
    out.push_str(" to ");
    push_lane(out, data, message.to);
    let is_brief = message.end_ns().saturating_sub(message.sent_ns) < 1_000_000;
    let decimals = if is_brief { FINE_DECIMALS } else { DECIMALS };
    out.push_str(", sent at ");
    push_moment(out, message.sent_ns, decimals);
    match &message.fate {
        MessageFate::InFlight => {
            if let Some(arrives) = message.arrives_ns {
                out.push_str(if arrives < data.known_ns {
                    ", waiting since "
                } else {
                    ", arrives at "
                });
                push_moment(out, arrives, decimals);
            }
        }
        MessageFate::Delivered { at_ns } => {
            out.push_str(if *at_ns <= data.cursor_ns {
                ", arrived at "
            } else {
                ", arrives at "
            });
            push_moment(out, *at_ns, decimals);
        }
        MessageFate::Dropped { at_ns, why, .. } => {
            out.push_str(", lost at ");
            push_moment(out, *at_ns, decimals);
            if !why.is_empty() {
                out.push_str(": ");
                out.push_str(why);
            }
        }
    }
    if let Some(planned) = message.planned_ns {
        out.push_str(", delayed from ");
        push_moment(out, planned, decimals);
    }
}

/// Appends "crash B at 1.5 s".
pub fn push_space_time_mark(out: &mut String, mark: &SpaceTimeMark) {
    out.push_str(&mark.label);
    out.push_str(" at ");
    push_moment(out, mark.at_ns, DECIMALS);
    if let Some(why) = &mark.refused {
        out.push_str(", had no effect: ");
        out.push_str(why);
    }
}

/// Appends "timer Announce on Node A at 1.5 s", with a count if several events were merged.
pub fn push_space_time_event(out: &mut String, lane: &str, event: &LaneEvent) {
    out.push_str(&event.label);
    if event.count > 1 {
        out.push_str(" and ");
        crate::number::push_count(out, u64::from(event.count - 1));
        out.push_str(" more");
    }
    out.push_str(" on ");
    out.push_str(&crate::paint::node_name(lane));
    out.push_str(" at ");
    push_moment(out, event.from_ns, DECIMALS);
}

fn push_lane(out: &mut String, data: &SpaceTime, lane: u32) {
    crate::paint::push_node_name(out, data.lane_name(lane));
}
