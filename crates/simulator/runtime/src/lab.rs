//! The [`System`] trait, and [`Lab`], the type-erased interface to a running system.

use std::rc::Rc;
use std::sync::Arc;

use faultline_consistency::isolation::Transaction;
use faultline_consistency::linearizability::Operation;
use faultline_sim::{
    CommandId, Entry, EntryId, FaultKind, Kernel, Limits, Model as _, NodeId, Placed, Span, Time,
    Timeline, World,
};
use faultline_view::{Label, View};
use serde::Serialize;

use crate::code::{Program, ProgramCommand, Tape};
use crate::commands::{self, Command, Names, Words};
use crate::typed::{CommandLine, ReadTyped};
use crate::{SystemInfo, Values};

mod answer;
mod checklist;
mod cluster;
mod early_end;
mod fault_marks;
mod inspect;
pub mod judge;
mod log;
mod model;
mod narration;
mod outages;
mod pace;
mod scene;
mod spacetime;
mod system;
mod topology;

pub use checklist::{ChecklistItem, Standing};
pub use cluster::{ClusterView, MessageStyle};
pub use early_end::EarlyEnd;
pub use inspect::{
    Field, MessageEnd, MessageReport, NetworkReport, NodeReport, NodeState, TimerReport,
};
pub use pace::{Interest, Pace};
pub use scene::Scene;
pub use spacetime::{MessageEdit, SpaceTimeModel, Window, message_command, space_time};
pub use system::{OwnCommand, Programmable, ReadCommand, System};
pub use topology::{on_circle, status, topology};

use crate::{MetricSpec, MetricValue, Metrics};
use model::LabModel;
use scene::{DynScene, MonitoredScene, SystemCommand};

/// The maximum number of user commands on a timeline.
pub const COMMANDS_MAX: usize = 1_000;
/// The maximum number of commands that a learner's program may insert.
const PROGRAM_COMMANDS_MAX: usize = 5_000;

/// A command placed on the timeline.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct PlacedCommand {
    /// Identifies it for [`Lab::remove`] and `edit`; unique within the run.
    pub id: u64,
    /// It applies when no event at or before this time is pending.
    pub at: Time,
    /// As typed, in its normal form, e.g. "crash 2".
    pub text: String,
    /// Why the command had no effect when it last applied, e.g. "node 2 is down". `None` if it had
    /// an effect or has not applied yet.
    pub refused: Option<String>,
}

impl PlacedCommand {
    /// Its verb and arguments.
    pub fn words(&self) -> Words<'_> {
        Words::split(&self.text)
    }
}

/// Why a command was refused, with what is allowed instead.
#[derive(Clone, Debug, PartialEq, thiserror::Error)]
#[error("{0}")]
pub struct CommandError(pub String);

/// A trace entry as text, for the log, the diagram and exports.
#[derive(Clone, Debug, PartialEq)]
pub struct LogEntry {
    /// Position in the trace.
    pub id: u64,
    /// The entry that caused it.
    pub cause: Option<u64>,
    /// The virtual time.
    pub at: Time,
    /// The node it happened at, as the lesson shows it.
    pub node: Option<Label>,
    /// The kind of entry, e.g. "sent", "delivered", "dropped", "crashed", "noted".
    pub kind: &'static str,
    /// The message's id, e.g. "2.17".
    pub message: Option<Label>,
    /// The other node of a message.
    pub peer: Option<Label>,
    /// When a message that was sent, copied or delayed is to arrive; none if the network lost it.
    pub arrives: Option<Time>,
    /// The payload's short kind, e.g. "Transfer", or the note's text.
    pub label: Label,
    /// The payload's fields.
    pub fields: Vec<Field>,
}

/// A property's status.
#[derive(Clone, Copy, Debug, Eq, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case", tag = "state")]
pub enum PropertyState {
    /// Not decided yet. An "always" property has not been violated, an "eventually" property is
    /// unmet but not overdue, and a "sometimes" property has not been seen.
    Open,
    /// An "eventually" property has been met since this time, or a "sometimes" property was seen at
    /// this time.
    Held {
        /// The time at which it came to hold.
        at: Time,
    },
    /// An "always" property was violated at this time, or an "eventually" property has been overdue
    /// since this time.
    Violated {
        /// The time of the violation.
        at: Time,
    },
}

impl PropertyState {
    /// How checks and files name it: "open", "held" or "violated".
    pub const fn name(self) -> &'static str {
        match self {
            Self::Open => "open",
            Self::Held { .. } => "held",
            Self::Violated { .. } => "violated",
        }
    }
}

/// A property with its state at the cursor.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct PropertyReport {
    /// Stable name used by checks, e.g. "every_key_has_one_holder".
    pub name: &'static str,
    /// A sentence, e.g. "Every key has exactly one holder".
    pub text: &'static str,
    /// When it must hold: "always", "eventually" or "sometimes".
    pub kind: &'static str,
    /// The faults that it claims to survive.
    #[serde(skip)]
    pub survives: &'static [FaultKind],
    /// For an "eventually" property, how long the system may go without progress.
    #[serde(skip)]
    pub within: Option<Span>,
    /// Its status at the cursor.
    #[serde(flatten)]
    pub state: PropertyState,
}

/// The result of a seek, which may have run out of its event budget.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Progress {
    /// Events processed by this call.
    pub events: u64,
    /// Whether the target time was reached. If not, call again.
    pub reached: bool,
}

/// A running system of any type, with its parameters, seed, timeline of commands and cursor in
/// virtual time. The same calls give the same state on every platform.
///
/// Use [`scene`](Self::scene) for the system's own state. A clone is an independent fork with the
/// same history and cursor.
#[derive(Clone)]
pub struct Lab {
    timeline: Timeline<LabModel>,
    values: Values,
    seed: u64,
    /// Commands with IDs up to this one belong to the system's script, not to a user.
    script: u64,
    /// The commands that the learner's program inserted, as ID and source line.
    program_lines: Vec<(u64, u32)>,
    nodes_at_start: u32,
    program: Option<Rc<dyn Program>>,
    is_heavy: bool,
}

impl Lab {
    /// A run of a system at time 0.
    pub fn start<S: System>(values: &Values, seed: u64) -> Self {
        Self::of::<S>(S::build(values, seed), values, seed)
    }

    /// Starts a run with a learner's program. Use it as a system's
    /// [`CodeSpec::start`](crate::code::CodeSpec::start).
    pub fn start_with<S: Programmable>(
        values: &Values,
        seed: u64,
        program: Rc<dyn Program>,
    ) -> Self {
        let built = S::build_with(values, seed, Rc::clone(&program));
        let mut lab = Self::of::<S>(built, values, seed);
        lab.program = Some(program);
        lab
    }

    fn of<S: System>(built: (S, World<S::Process>), values: &Values, seed: u64) -> Self {
        Self::at_start(Box::new(MonitoredScene::new(built)), S::HEAVY, values, seed)
    }

    fn at_start(
        scene: Box<dyn DynScene>,
        heavy: Option<Limits>,
        values: &Values,
        seed: u64,
    ) -> Self {
        let nodes_at_start = scene.kernel().node_count();
        let commands = scene.script(values);
        let mut timeline = Timeline::with_limits(LabModel(scene), heavy.unwrap_or_default());
        let mut script = 0;
        for (at, system_command) in commands {
            script = timeline.insert(at, Command::System(system_command)).0;
        }
        Self {
            timeline,
            values: values.clone(),
            seed,
            script,
            program_lines: Vec::new(),
            nodes_at_start,
            program: None,
            is_heavy: heavy.is_some(),
        }
    }

    /// The state at the cursor, downcast to its system.
    ///
    /// # Panics
    /// If the run is of another system.
    pub fn scene<S: System>(&self) -> &Scene<S> {
        let scene = self.running().as_any().downcast_ref();
        scene.expect("the run belongs to the requested system")
    }

    /// The system's entry in the catalogue.
    pub fn info(&self) -> &'static SystemInfo {
        self.running().info()
    }

    /// The parameters it was started with.
    pub fn values(&self) -> &Values {
        &self.values
    }

    /// The seed it was started with.
    pub fn seed(&self) -> u64 {
        self.seed
    }

    /// Whether its program has stopped, as after an exception.
    pub fn has_program_ended(&self) -> bool {
        self.program.as_ref().is_some_and(|program| program.ended())
    }

    /// Switches this run and its clones to a longer tape; see [`Program::extend`].
    pub fn extend_tape(&self, tape: &Rc<Tape>) -> bool {
        self.program
            .as_ref()
            .is_some_and(|program| program.extend(tape))
    }

    /// The cursor's virtual time.
    pub fn now(&self) -> Time {
        self.timeline.now()
    }

    /// Events processed up to the cursor.
    pub fn events(&self) -> u64 {
        self.timeline.event_count()
    }

    /// The furthest time the run has been computed to.
    pub fn furthest(&self) -> Time {
        self.timeline.furthest()
    }

    /// When the next event or command is due; none when the run is over.
    pub fn next_time(&self) -> Option<Time> {
        self.timeline.next_time()
    }

    /// Moves the cursor to `to`, forward or back, processing at most `max_events`.
    pub fn seek(&mut self, to: Time, max_events: u64) -> Progress {
        let progress = self.timeline.seek_within(to, max_events);
        Progress {
            events: progress.events,
            reached: progress.done,
        }
    }

    /// Like [`seek`](Self::seek), but faster over a long distance. The cost is that the trace is
    /// incomplete until the cursor has reached `to`.
    pub fn skip_to(&mut self, to: Time, max_events: u64) -> Progress {
        let progress = self.timeline.skip_within(to, max_events);
        Progress {
            events: progress.events,
            reached: progress.done,
        }
    }

    /// A clone that keeps no trace, which makes it cheaper to create and to run.
    pub fn untraced(&self) -> Self {
        Self {
            timeline: self.timeline.untraced(),
            values: self.values.clone(),
            program_lines: self.program_lines.clone(),
            program: self.program.clone(),
            ..*self
        }
    }

    /// Whether its system is [heavy](System::HEAVY).
    pub fn is_heavy(&self) -> bool {
        self.is_heavy
    }

    /// Moves one event forward; false when there is none.
    pub fn step(&mut self) -> bool {
        self.timeline.step()
    }

    /// Moves one event back, restoring the exact state; false at the start.
    pub fn step_back(&mut self) -> bool {
        self.timeline.step_back()
    }

    /// The commands that users placed on the timeline, in the order they apply.
    pub fn commands(&self) -> Vec<PlacedCommand> {
        self.placed_by(|id| self.is_user_command(id))
    }

    /// The user's command with this ID.
    pub fn command(&self, id: u64) -> Option<PlacedCommand> {
        self.placed_by(|other| other == id && self.is_user_command(id))
            .pop()
    }

    /// Why a command had no effect when it last applied; see [`PlacedCommand::refused`].
    pub fn refusal(&self, id: u64) -> Option<String> {
        let mut commands = self.timeline.commands().iter();
        let placed = commands.rfind(|placed| placed.id.0 == id)?;
        placed.refused.as_ref().map(ToString::to_string)
    }

    /// The commands that the learner's program inserted, in the order in which they apply. They
    /// cannot be moved or removed.
    pub fn program_commands(&self) -> Vec<PlacedCommand> {
        self.placed_by(|id| self.is_program_command(id))
    }

    fn placed_by(&self, is_wanted: impl Fn(u64) -> bool) -> Vec<PlacedCommand> {
        let names = self.possible_names();
        let commands = self.timeline.commands().iter();
        commands
            .filter(|placed| is_wanted(placed.id.0))
            .map(|placed| PlacedCommand {
                id: placed.id.0,
                at: placed.at,
                text: self.write(&placed.command, Names(&names)),
                refused: placed.refused.as_ref().map(ToString::to_string),
            })
            .collect()
    }

    /// Whether `text` parses as a command of this run.
    pub fn can_read(&self, text: &str) -> bool {
        self.read(text).is_ok()
    }

    /// A command's canonical spelling.
    ///
    /// # Errors
    /// The command is invalid. The message says what is allowed.
    pub fn normal_form(&self, text: &str) -> Result<String, CommandError> {
        Ok(self.write(&self.read(text)?, Names(&self.possible_names())))
    }

    /// Inserts a command and returns its ID. The cursor stays, and the run is recomputed from `at`.
    ///
    /// # Errors
    /// The command is invalid, or the timeline is full. Nothing is then inserted.
    pub fn insert(&mut self, at: Time, text: &str) -> Result<u64, CommandError> {
        let others = self.program_lines.len() + self.script as usize;
        let users = self.timeline.commands().len() - others;
        check_capacity(users, COMMANDS_MAX)?;
        let command = self.read(text)?;
        let id = self.keep_cursor(|timeline| timeline.insert(at, command)).0;
        self.move_program_commands_last(at);
        Ok(id)
    }

    /// Places a command for the learner's program. It applies after those that users placed at the
    /// same time.
    ///
    /// # Errors
    /// As [`Lab::insert`].
    pub fn insert_for_program(&mut self, request: &ProgramCommand) -> Result<(), CommandError> {
        check_capacity(self.program_lines.len(), PROGRAM_COMMANDS_MAX)?;
        let command = self.read(&request.text)?;
        let id = self.keep_cursor(|timeline| timeline.insert(request.at, command));
        self.program_lines.push((id.0, request.line));
        Ok(())
    }

    /// The line of the learner's program that added a node; none if it did not.
    pub fn line_of(&self, node: &str) -> Option<u32> {
        let names = self.running().names();
        let position = names.iter().position(|name| **name == *node)?;
        let first = self
            .running()
            .kernel()
            .first_entry(NodeId(position as u32))?;
        self.line_of_entry(first)
    }

    /// The line of the learner's program whose command produced this trace entry.
    fn line_of_entry(&self, entry: EntryId) -> Option<u32> {
        // A command that has not applied yet may still list entries from before an edit. It comes
        // later in the timeline, so the first match is the right one.
        let mut commands = self.timeline.commands().iter();
        let placed = commands.find(|placed| placed.entries.contains(&entry))?;
        let known = self.program_lines.iter().find(|(id, _)| *id == placed.id.0);
        known.map(|(_, line)| *line)
    }

    /// Moves the program's commands at time `at` behind all others at that time, which is the order
    /// in which they were recorded.
    fn move_program_commands_last(&mut self, at: Time) {
        let same =
            |placed: &&Placed<LabModel>| placed.at == at && self.is_program_command(placed.id.0);
        let commands = self.timeline.commands().iter().filter(same);
        let ids: Vec<_> = commands.map(|placed| placed.id).collect();
        self.keep_cursor(|timeline| {
            for id in ids {
                timeline.move_to(id, at);
            }
        });
    }

    /// Takes a command off the timeline; false when there is none of that id.
    pub fn remove(&mut self, id: u64) -> bool {
        self.is_user_command(id)
            && self.keep_cursor(|timeline| timeline.remove(CommandId(id)).is_some())
    }

    /// Moves or rewrites a command.
    pub fn edit(&mut self, id: u64, at: Time, text: &str) -> Result<(), CommandError> {
        let mut commands = self.timeline.commands().iter();
        let placed = commands.find(|placed| placed.id.0 == id && self.is_user_command(id));
        let Some(is_moved) = placed.map(|placed| placed.at != at) else {
            return Err(CommandError(format!(
                "there is no command {id} on the timeline"
            )));
        };
        let command = self.read(text)?;
        self.keep_cursor(|timeline| {
            timeline.edit(CommandId(id), command);
            if is_moved {
                timeline.move_to(CommandId(id), at);
            }
        });
        self.move_program_commands_last(at);
        Ok(())
    }

    /// A description of the state at the cursor, for drawing.
    pub fn view(&self) -> View {
        self.running().view()
    }

    /// The message in flight that is most worth slowing down for, if there is one.
    pub fn pace(&self) -> Option<Pace> {
        self.running().pace()
    }

    /// The metrics at the cursor.
    pub fn metrics(&self) -> Metrics {
        self.running().metrics()
    }

    /// Whether a metric's value is a measurement. It is not if it is a duration that has yet to
    /// end, or the latency or duration of nothing at all, which reads 0.
    pub fn is_measured(&self, metric: &str, value: &MetricValue) -> bool {
        let info = self.info();
        let needs_event = |spec: &MetricSpec| {
            spec.is_time() && spec.describes(metric) && !info.zero_times.contains(&spec.name)
        };
        let is_empty = *value == MetricValue::Float(0.0) && info.metrics.iter().any(needs_event);
        !is_empty && !self.running().is_unfinished(metric)
    }

    /// The properties at the cursor.
    pub fn properties(&self) -> Vec<PropertyReport> {
        self.running().properties()
    }

    /// The run as the command line's text output.
    pub fn text(&self) -> String {
        self.running().text()
    }

    /// Interprets a line typed in the terminal; `None` if the system does not recognise it.
    pub fn typed(&self, line: &CommandLine) -> ReadTyped {
        match self.script_for(line) {
            Some(script) => Some((script.action)(self, line)),
            None => self.running().typed(line),
        }
    }

    /// The nodes' statuses and the network at the cursor.
    pub fn kernel(&self) -> &Kernel {
        self.running().kernel()
    }

    /// Whether a typed command is still waiting for its response.
    pub fn is_awaited(&self) -> bool {
        self.running().is_awaited()
    }

    /// The client history up to the cursor. A long run keeps only a prefix.
    pub fn operations(&self) -> Vec<Operation> {
        let operations = self.shared_operations().iter();
        operations
            .map(|operation| Operation::clone(operation))
            .collect()
    }

    /// Like [`operations`](Self::operations), without copying.
    pub fn shared_operations(&self) -> &[Arc<Operation>] {
        self.running().kernel().operations()
    }

    /// The transaction history up to the cursor, if the system has one. A long run keeps only a
    /// prefix.
    pub fn transactions(&self) -> Vec<Transaction> {
        self.running().transactions()
    }

    /// Names of the nodes, in the kernel's order.
    pub fn node_names(&self) -> Vec<Label> {
        self.running().names().to_vec()
    }

    /// The nodes under test: all but the [clients](System::is_test_client) that test them.
    pub fn fault_targets(&self) -> Vec<NodeId> {
        let running = self.running();
        let all = (0..running.names().len() as u32).map(NodeId);
        all.filter(|node| !running.is_test_client(*node)).collect()
    }

    /// A hash of the trace's meaning up to the cursor, equal on every platform.
    pub fn fingerprint(&self) -> u64 {
        self.timeline.fingerprint()
    }

    fn running(&self) -> &dyn DynScene {
        &*self.timeline.model().0
    }

    /// Up to `limit` trace entries from id `from` on, none later than the cursor.
    pub fn trace(&self, from: u64, limit: usize) -> Vec<LogEntry> {
        let names = self.running().names();
        let entries = self.entries(from, limit);
        let texts = entries.map(|entry| log::entry(entry, Names(names)));
        texts.collect()
    }

    /// Like [`trace`](Self::trace), but returns the raw entries. Formatting all those of a busy run
    /// would take longer than simulating it.
    pub fn entries(&self, from: u64, limit: usize) -> impl Iterator<Item = &Entry> {
        let after = EntryId(from.saturating_sub(1));
        self.timeline.entries_since(after, limit)
    }

    /// The first notable entry after ID `after`, up to the cursor: a note, a fault, a command or a
    /// node's start.
    pub fn notable_after(&self, after: u64) -> Option<LogEntry> {
        let mut entries = self.timeline.entries_since(EntryId(after), usize::MAX);
        let found = entries.find(|entry| log::is_notable(&entry.kind))?;
        Some(log::entry(found, Names(self.running().names())))
    }

    /// The last [notable](Self::notable_after) entry before a time, among those kept up to the
    /// cursor.
    pub fn notable_before(&self, before: Time) -> Option<LogEntry> {
        let next = self.timeline.model().next_entry();
        let entries = self.timeline.entries_between(Time::ZERO, before);
        let found = entries
            .rev()
            .find(|entry| entry.id < next && entry.time < before && log::is_notable(&entry.kind))?;
        Some(log::entry(found, Names(self.running().names())))
    }

    /// How many checkpoints are kept, and how many bytes they hold.
    pub fn checkpoint_size(&self) -> (usize, usize) {
        self.timeline.checkpoint_size()
    }

    /// The id of the last trace entry up to the cursor, kept or not; 0 before the first.
    pub fn last_entry(&self) -> u64 {
        self.timeline.model().next_entry().0 - 1
    }

    /// The detailed state of the named node; `None` if there is no such node.
    pub fn inspect(&self, node: &str) -> Option<NodeReport> {
        let names = self.running().names();
        let index = names.iter().position(|name| &**name == node)?;
        let id = NodeId(index as u32);
        Some(inspect::node(self.running(), Names(names), id))
    }

    /// The details of a message; `None` if it has not been sent yet, or is no longer in the trace.
    pub fn message(&self, id: &str) -> Option<MessageReport> {
        let names = self.running().names();
        let id = Names(names).read_message(id).ok()?;
        let mut report = inspect::message(&self.timeline, Names(names), id)?;
        if report.line.is_none() && !self.program_lines.is_empty() {
            let sending = inspect::sending(&self.timeline, id);
            report.line = sending.and_then(|entry| self.line_of_entry(entry));
        }
        Some(report)
    }

    /// The current partition and the network-wide link settings.
    pub fn network(&self) -> NetworkReport {
        inspect::network(self.running().kernel().network(), self.running().names())
    }

    /// The names of all nodes that exist or that commands may add.
    fn possible_names(&self) -> Vec<Label> {
        let system_commands =
            self.timeline
                .commands()
                .iter()
                .filter_map(|placed| match &placed.command {
                    Command::System(system_command) => Some(system_command),
                    Command::Fault(_) | Command::Later(_) => None,
                });
        let system_commands: Vec<&SystemCommand> = system_commands.collect();
        let scene = self.running();
        let count = scene.possible_nodes(self.nodes_at_start, &system_commands);
        let name = |id| scene.node_name(NodeId(id));
        (0..count).map(name).collect()
    }

    fn read(&self, text: &str) -> Result<Command<SystemCommand>, CommandError> {
        let words = Words::new(text)?;
        let names = self.possible_names();
        let names = Names(&names);
        if let Some(system_command) = self.running().read(&words, names) {
            return system_command.map(Command::System);
        }
        match commands::read_fault(&words, names) {
            Some(Err(_)) if self.running().buys_machines() => Ok(Command::Later(text.into())),
            Some(fault) => fault.map(Command::Fault),
            None if words.verb() == commands::ANSWER => Ok(Command::Later(text.trim().into())),
            None => Err(commands::unknown_command(
                &words,
                self.running().info().commands,
            )),
        }
    }

    fn write(&self, command: &Command<SystemCommand>, names: Names) -> String {
        match command {
            Command::Fault(fault) => commands::fault_text(fault, names),
            Command::System(system_command) => self.running().write(system_command),
            Command::Later(text) => text.clone(),
        }
    }

    /// Edits the timeline and restores the cursor's time.
    fn keep_cursor<R>(&mut self, change: impl FnOnce(&mut Timeline<LabModel>) -> R) -> R {
        let now = self.timeline.now();
        let result = change(&mut self.timeline);
        if self.timeline.now() != now {
            self.timeline.seek(now);
        }
        result
    }

    fn is_user_command(&self, id: u64) -> bool {
        id > self.script && !self.is_program_command(id)
    }

    fn is_program_command(&self, id: u64) -> bool {
        self.program_lines
            .binary_search_by_key(&id, |(id, _)| *id)
            .is_ok()
    }
}

fn check_capacity(commands: usize, limit: usize) -> Result<(), CommandError> {
    if commands < limit {
        return Ok(());
    }
    Err(CommandError(format!(
        "the timeline has reached its limit of {limit} commands"
    )))
}
