//! The space-time diagram of any run, from its trace and its commands.
//!
//! A [`SpaceTimeModel`] follows a lab. Each [`update`](SpaceTimeModel::update) reads only the new
//! trace entries, so that a page can redraw the diagram many times a second. A run's history is a
//! function of its system, parameters, seed and commands. The model compares these on each update,
//! and discards whatever an edit has invalidated.

mod edit;
mod faults;
mod history;
mod records;
mod window;

use faultline_sim::Time;
use faultline_view::{Selection, SpaceTime, Tone, View};

use super::{Lab, PlacedCommand};
use crate::Values;
pub use edit::{MessageEdit, message_command};
use history::History;
use window::Drawn;

/// The part of a run that a space-time diagram shows.
#[derive(Clone, Debug, PartialEq)]
pub struct Window {
    /// The start time.
    pub from: Time,
    /// The end time, which is after `from`.
    pub to: Time,
    /// The maximum number of nodes with a lane of their own; see
    /// [`lanes_that_fit`](faultline_view::paint::lanes_that_fit).
    pub lanes: usize,
    /// The maximum number of messages drawn. Beyond it, they are sampled at one in two, one in
    /// four, and so on. About one message per three pixels of width is legible.
    pub messages: usize,
    /// The selected item, which is drawn even when others are left out.
    pub selected: Selection,
}

/// Identifies a run, apart from its commands.
#[derive(Clone, Debug, PartialEq)]
struct RunKey {
    system: &'static str,
    values: Values,
    seed: u64,
}

/// Builds space-time diagrams incrementally from a run's trace.
#[derive(Clone, Debug, Default)]
pub struct SpaceTimeModel {
    run: Option<RunKey>,
    commands: Vec<PlacedCommand>,
    history: History,
    /// The tone of each node, indexed by node ID, as the stage last showed them.
    tones: Vec<Option<Tone>>,
    /// State carried over from the previous diagram.
    previous: Drawn,
}

impl SpaceTimeModel {
    /// An empty model.
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// Reads up to `max_entries` new trace entries. Returns false if there may be more, in which
    /// case call it again.
    ///
    /// Entries after the cursor are kept when the cursor moves back, until a command changes them.
    pub fn update(&mut self, lab: &Lab, max_entries: usize) -> bool {
        self.invalidate_edited(lab);
        let history = &mut self.history;
        if lab.now() < history.kept_from() {
            history.clear();
        }
        history.learn_names(&lab.node_names());
        let mut taken = 0;
        for entry in lab.entries(history.next_id(), max_entries) {
            history.take(entry);
            taken += 1;
        }
        let is_caught_up = taken < max_entries;
        if is_caught_up {
            history.know_until(lab.now());
        }
        is_caught_up
    }

    /// Discards the whole history, including the part after the cursor.
    pub fn forget(&mut self) {
        self.history.clear();
        self.previous = Drawn::default();
    }

    /// The time up to which the trace has been read.
    #[must_use]
    pub fn known(&self) -> Time {
        self.history.known()
    }

    /// Takes the tones of the nodes from a view of the same lab.
    pub fn look_at(&mut self, view: &View) {
        let names = self.history.names().0;
        self.tones.resize(names.len(), None);
        for (index, node) in view.cluster.nodes.iter().enumerate() {
            // The view usually lists the nodes in the order of their IDs.
            let lane = match names.get(index) {
                Some(name) if *name == node.name => Some(index),
                _ => self.history.lane(&node.name).map(|lane| lane as usize),
            };
            if let Some(tone) = lane.and_then(|lane| self.tones.get_mut(lane)) {
                *tone = Some(node.tone);
            }
        }
    }

    /// The start and end times of an item in the diagram; `None` if it is unknown or lasts for the
    /// whole run.
    #[must_use]
    pub fn when(&self, what: &Selection) -> Option<(Time, Time)> {
        match what {
            Selection::Message(id) => {
                let message = self.history.message(id)?;
                Some((message.sent, message.end()))
            }
            Selection::Mark(id) => {
                let at = match id.strip_prefix('e') {
                    Some(entry) => self.history.when(entry.parse().ok()?)?,
                    None => {
                        let id = id.parse().ok();
                        let mut commands = self.commands.iter();
                        commands.find(|command| Some(command.id) == id)?.at
                    }
                };
                Some((at, at))
            }
            Selection::Node(_) | Selection::None => None,
        }
    }

    /// When each of the reader's commands applies.
    pub fn command_times(&self) -> impl Iterator<Item = Time> {
        self.commands.iter().map(|command| command.at)
    }

    /// Fills `parts` with a histogram of the messages sent, over equal intervals from time 0 to
    /// `end`.
    pub fn traffic(&self, end: Time, parts: &mut [u32]) {
        let count = parts.len() as u128;
        let length = u128::from(end.0.max(1));
        let begin = |part: u128| Time((length * part).div_ceil(count) as u64);
        for (index, part) in parts.iter_mut().enumerate() {
            let next = begin(index as u128 + 1);
            // The last interval includes its end.
            let last = Time(next.0 - 1).max(if next >= end { end } else { Time::ZERO });
            *part = self.history.count(begin(index as u128), last) as u32;
        }
    }

    fn tone(&self, lane: u32) -> Option<Tone> {
        self.tones.get(lane as usize).copied().flatten()
    }

    /// Builds the diagram for a window of the known history, with the cursor at `cursor`.
    pub fn diagram(&mut self, cursor: Time, window: &Window) -> SpaceTime {
        let (diagram, previous) = window::draw(self, cursor, window);
        self.previous = previous;
        diagram
    }

    /// Discards the whole history if the run has changed, or the part from the first changed
    /// command on.
    fn invalidate_edited(&mut self, lab: &Lab) {
        let same = self.run.as_ref().is_some_and(|run| {
            run.system == lab.info().name && run.seed == lab.seed() && run.values == *lab.values()
        });
        if !same {
            *self = Self {
                run: Some(RunKey {
                    system: lab.info().name,
                    values: lab.values().clone(),
                    seed: lab.seed(),
                }),
                ..Self::default()
            };
        }
        let commands = lab.commands();
        if let Some(at) = first_difference(&self.commands, &commands) {
            self.history.forget_from(at);
            self.previous.labels.clear();
        }
        // Replace the commands even if no time or text has changed, because their IDs and refusals
        // may have.
        self.commands = commands;
    }
}

/// The earliest time at which two sorted lists of commands differ.
fn first_difference(old: &[PlacedCommand], new: &[PlacedCommand]) -> Option<Time> {
    let mut pairs = old.iter().zip(new);
    let differ = |(a, b): &(&PlacedCommand, &PlacedCommand)| (a.at, &a.text) != (b.at, &b.text);
    if let Some((a, b)) = pairs.find(differ) {
        return Some(a.at.min(b.at));
    }
    let common = old.len().min(new.len());
    let longer = if old.len() > common { old } else { new };
    longer.get(common).map(|command| command.at)
}

/// Builds a diagram of a run at its cursor in one call, for exports and tests. A page that redraws
/// it repeatedly should keep a [`SpaceTimeModel`].
#[must_use]
pub fn space_time(lab: &Lab, window: &Window) -> SpaceTime {
    let mut model = SpaceTimeModel::new();
    model.update(lab, usize::MAX);
    model.look_at(&lab.view());
    model.diagram(lab.now(), window)
}
