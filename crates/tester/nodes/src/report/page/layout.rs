//! The layout of the space-time diagram, in rows and steps, which script/layout.js scales to the
//! window.
//!
//! A run mixes microseconds with seconds. So, unlike the lessons' diagram, this one spaces events
//! by their order, and marks long idle stretches as folds.

use serde::Serialize;

use super::data::{Data, Ending, Message};
use super::faults::FaultPeriod;
use crate::{Nemesis, Role};

/// The shortest idle stretch that is folded.
const IDLE_MIN_NS: u64 = 20_000_000;
/// Messages that are sent or received within this time can share a point.
const INSTANT_NS: u64 = 200_000;
/// With more final reads than this, only a wrong one can add a lane.
const READ_LANES_MAX: usize = 5;
/// The narrowest step when only the story's messages are shown, in pixels.
const STORY_STEP_MIN: f64 = 16.0;
/// The width of a fold, in hundredths of a step, like every position along the time axis.
const FOLD: u32 = 180;

/// A node's index, or none for the lane that all clients share.
type Lane = Option<usize>;

/// The messages and faults that a diagram shows.
#[derive(Clone, Copy, PartialEq)]
pub enum Selection {
    Story,
    /// The story, and all that happened around its key message.
    Nearby,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Layout {
    lanes: Vec<Lane>,
    /// For each gap between lanes, its share of any spare height.
    weights: Vec<u8>,
    /// The number of rows under the lanes: one for each kind of fault that has no place among them.
    strips: usize,
    arrows: Vec<Arrow>,
    bands: Vec<Band>,
    folds: Vec<u32>,
    /// The position of the last event.
    length: u32,
    /// The narrowest step, in pixels.
    step_min: f64,
}

#[derive(Serialize)]
struct Arrow {
    id: usize,
    start: u32,
    end: u32,
    /// The row of the partition that stops it.
    #[serde(skip_serializing_if = "Option::is_none")]
    rift: Option<f64>,
}

#[derive(Serialize)]
struct Band {
    /// The fault's index in the run.
    fault: usize,
    start: u32,
    end: Option<u32>,
    /// A lane's row, or halfway between two.
    row: Option<f64>,
    /// Its strip, if it has no row.
    strip: Option<usize>,
}

/// The start or end of an arrow or band.
#[derive(Clone, Copy)]
struct Event {
    time: u64,
    subject: Subject,
    is_end: bool,
}

/// An index among those shown. At equal times, faults come first.
#[derive(Clone, Copy, Eq, Ord, PartialEq, PartialOrd)]
enum Subject {
    FaultPeriod(usize),
    Message(usize),
}

/// The selected part of a report's data.
struct Diagram<'a> {
    data: &'a Data<'a>,
    selection: Selection,
    messages: Vec<&'a Message<'a>>,
    faults: Vec<(usize, &'a FaultPeriod)>,
}

impl Layout {
    pub fn new(data: &Data, selection: Selection) -> Self {
        let diagram = Diagram::new(data, selection);
        let lanes = diagram.lanes();
        let (mut bands, strips) = diagram.bands(&lanes);
        let arrow = |message: &&Message| Arrow {
            id: message.id,
            start: 0,
            end: 0,
            rift: diagram.rift(message, &lanes, &bands),
        };
        let mut arrows: Vec<_> = diagram.messages.iter().map(arrow).collect();

        let events = diagram.events();
        let idle = diagram.idle_ns();
        let mut folds = Vec::new();
        let mut position = 0;
        for &[before, event] in events.array_windows() {
            if event.time - before.time > idle {
                folds.push(position + FOLD / 2);
                position += FOLD;
            } else {
                position += diagram.stride(before, event);
            }
            match event.subject {
                Subject::FaultPeriod(index) if event.is_end => bands[index].end = Some(position),
                Subject::FaultPeriod(index) => bands[index].start = position,
                Subject::Message(index) if event.is_end => arrows[index].end = position,
                Subject::Message(index) => arrows[index].start = position,
            }
        }
        Self {
            weights: diagram.weights(&lanes, &bands),
            lanes,
            strips,
            arrows,
            bands,
            folds,
            length: position,
            step_min: match selection {
                Selection::Story => STORY_STEP_MIN,
                Selection::Nearby => crowded_step(&events),
            },
        }
    }
}

impl<'a> Diagram<'a> {
    fn new(data: &'a Data<'a>, selection: Selection) -> Self {
        let shows_nearby = selection == Selection::Nearby;
        let messages: Vec<_> = (data.messages.iter())
            .filter(|message| message.matters || shows_nearby && message.is_nearby)
            .collect();
        let is_nearby = |fault: &FaultPeriod| {
            let ends = messages.first().zip(messages.last());
            ends.is_some_and(|(first, last)| fault.overlaps(first.sent, last.sent))
        };
        let faults = (data.faults.iter().enumerate())
            .filter(|(_, fault)| fault.matters || shows_nearby && is_nearby(fault))
            .collect();
        Self {
            data,
            selection,
            messages,
            faults,
        }
    }

    fn lane_of(&self, node: usize) -> Lane {
        (self.data.nodes[node].role != Role::Client).then_some(node)
    }

    fn is_server(&self, lane: Lane) -> bool {
        lane.is_some_and(|node| self.data.nodes[node].role == Role::Server)
    }

    /// Clients come first and services last. The sides of a partition stay together.
    fn lanes(&self) -> Vec<Lane> {
        let mut used: Vec<_> = (self.messages.iter())
            .flat_map(|message| [self.lane_of(message.from), self.lane_of(message.to)])
            .collect();
        let reads = &self.data.reads;
        let mut wrong = (reads.iter().filter(|read| read.is_wrong)).map(|read| Some(read.node));
        if reads.len() <= READ_LANES_MAX {
            used.extend(reads.iter().map(|read| Some(read.node)));
        } else if !wrong.clone().any(|lane| used.contains(&lane)) {
            used.extend(wrong.next());
        }
        let mut lanes = Vec::new();
        for lane in used {
            if !lanes.contains(&lane) {
                lanes.push(lane);
            }
        }
        if self.selection == Selection::Nearby {
            lanes.sort_unstable();
        }
        let partition = self.faults.iter().find(|(_, fault)| is_partition(fault));
        let side = |lane| partition.is_some_and(|(_, fault)| names(fault, lane));
        let first_server = lanes.iter().copied().find(|lane| self.is_server(*lane));
        lanes.sort_by_key(|&lane| match lane {
            None => 0,
            _ if !self.is_server(lane) => 3,
            _ if first_server.map(side) == Some(side(lane)) => 1,
            _ => 2,
        });
        lanes
    }

    /// The faults' bands, not yet placed in time, and the number of strips that they need.
    fn bands(&self, lanes: &[Lane]) -> (Vec<Band>, usize) {
        let mut strips = Vec::new();
        let mut bands = Vec::new();
        for &(index, fault) in &self.faults {
            let row = self.fault_row(fault, lanes);
            if row.is_none() && !strips.contains(&fault.kind) {
                strips.push(fault.kind);
            }
            let strip = strips.iter().position(|kind| *kind == fault.kind);
            bands.push(Band {
                fault: index,
                start: 0,
                end: None,
                row,
                strip: strip.filter(|_| row.is_none()),
            });
        }
        (bands, strips.len())
    }

    /// The lane of a stopped node, or halfway between the sides of a partition. Services stay
    /// reachable, so no partition is drawn across the way to them.
    fn fault_row(&self, fault: &FaultPeriod, lanes: &[Lane]) -> Option<f64> {
        if !is_partition(fault) {
            return row_of(Some(*fault.nodes.first()?), lanes);
        }
        let gaps = lanes.array_windows().enumerate();
        let mut borders = gaps.filter(|&(_, &[above, below])| {
            self.is_server(above) && names(fault, above) != names(fault, below)
        });
        let (gap, _) = borders.next()?;
        (borders.next().is_none() && self.is_server(*lanes.last()?)).then_some(gap as f64 + 0.5)
    }

    /// The row of a partition that cut a message, if one lies across its way.
    fn rift(&self, message: &Message, lanes: &[Lane], bands: &[Band]) -> Option<f64> {
        let from = row_of(self.lane_of(message.from), lanes)?;
        let to = row_of(self.lane_of(message.to), lanes)?;
        let has_cut = |fault: &FaultPeriod| {
            message.fate == Ending::Cut
                && is_partition(fault)
                && fault.overlaps(message.ended, message.ended)
        };
        (bands.iter())
            .filter(|band| has_cut(&self.data.faults[band.fault]))
            .filter_map(|band| band.row)
            .find(|row| from.min(to) < *row && *row < from.max(to))
    }

    /// Most of the spare height goes to partitions, and none to idle lanes.
    fn weights(&self, lanes: &[Lane], bands: &[Band]) -> Vec<u8> {
        let weight = |(gap, &below): (usize, &Lane)| {
            let is_active = |message: &&Message| {
                Some(message.from) == below
                    || Some(message.to) == below && message.fate != Ending::Cut
            };
            if bands.iter().any(|band| band.row == Some(gap as f64 + 0.5)) {
                3
            } else {
                u8::from(self.messages.iter().any(is_active))
            }
        };
        lanes.iter().skip(1).enumerate().map(weight).collect()
    }

    fn events(&self) -> Vec<Event> {
        let messages = (self.messages.iter().enumerate())
            .map(|(index, message)| (Subject::Message(index), message.sent, Some(message.ended)));
        let faults = (self.faults.iter().enumerate())
            .map(|(index, (_, fault))| (Subject::FaultPeriod(index), fault.from, fault.until));
        let mut events = Vec::new();
        for (subject, start, end) in messages.chain(faults) {
            let event = |time, is_end| Event {
                time,
                subject,
                is_end,
            };
            events.push(event(start, false));
            events.extend(end.map(|time| event(time, true)));
        }
        events.sort_by_key(|event| (event.time, event.subject));
        events
    }

    /// The longest pause that is not folded: three times the upper quartile of the latencies.
    fn idle_ns(&self) -> u64 {
        let mut latencies: Vec<_> = (self.messages.iter())
            .map(|message| message.ended - message.sent)
            .collect();
        latencies.sort_unstable();
        let quartile = latencies.get(latencies.len() * 3 / 4);
        IDLE_MIN_NS.max(quartile.map_or(0, |latency| 3 * latency))
    }

    /// The distance between consecutive events. Messages that are sent together fan out from one
    /// point, and a node's reaction to a message follows it closely.
    fn stride(&self, before: Event, event: Event) -> u32 {
        let (Subject::Message(earlier), Subject::Message(later)) = (before.subject, event.subject)
        else {
            return 100;
        };
        let (earlier, later) = (self.messages[earlier], self.messages[later]);
        let is_fan = earlier.from == later.from
            && self.lane_of(earlier.to) != self.lane_of(later.to)
            && before.is_end == event.is_end;
        if is_fan && event.time - before.time < INSTANT_NS {
            0
        } else if event.is_end {
            120
        } else if before.is_end && self.lane_of(earlier.to) == Some(later.from) {
            35
        } else {
            70
        }
    }
}

/// The more messages are in flight at once, the smaller the step, or their arrows would lie flat.
fn crowded_step(events: &[Event]) -> f64 {
    let open = events.iter().scan(0, |open, event| {
        *open += if event.is_end { -1 } else { 1 };
        Some(*open)
    });
    let sum = f64::from(open.sum::<i32>().max(1));
    (120.0 * events.len() as f64 / sum).clamp(2.0, 34.0)
}

fn row_of(lane: Lane, lanes: &[Lane]) -> Option<f64> {
    let row = lanes.iter().position(|other| *other == lane)?;
    Some(row as f64)
}

fn is_partition(fault: &FaultPeriod) -> bool {
    fault.kind == Nemesis::Partition.name()
}

/// Whether a fault names a lane's node. A partition names one of its sides.
fn names(fault: &FaultPeriod, lane: Lane) -> bool {
    lane.is_some_and(|node| fault.nodes.contains(&node))
}
