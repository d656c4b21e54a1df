//! Panels: plain data that says what there is to see, not where on the screen it goes.
//!
//! A system limits the rows of its tables, so that a frame stays cheap in a large cluster.

use std::borrow::Cow;
use std::fmt::Write as _;
use std::rc::Rc;

use serde::{Deserialize, Serialize};

use crate::mechanism::Mechanism;
use crate::picture::{Block, Content, Picture};

/// Text on a panel. Shared, so that a view made sixty times a second copies no strings.
pub type Label = Rc<str>;

/// A moment of a run: its stage, and the panels that stand beside it.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct View {
    /// What the stage shows in plain words, e.g. "Remainder rule".
    pub title: Label,
    /// The same in the field's term, e.g. "hash mod n"; may be empty.
    pub term: Label,
    /// The [figure](crate::picture::figure) that answers the lesson's question, with what it
    /// counts; nothing where the picture has figures of its own.
    pub headline: Block,
    /// What signs and fills mean; nothing where the picture says it itself.
    pub legend: Block,
    /// The picture of the result.
    pub stage: Picture,
    /// Nodes, links and messages in flight.
    pub cluster: Topology,
    /// What the system draws around its cluster.
    #[serde(skip)]
    pub mechanism: Mechanism,
    /// Other pictures, for who looks closer.
    pub panels: Vec<Panel>,
}

impl View {
    /// Whether there are results to show beside the mechanism; see [`Picture::none`].
    #[must_use]
    pub fn has_results(&self) -> bool {
        !matches!(self.stage.root.content, Content::Nothing)
    }
}

/// A picture of one kind.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Panel {
    /// What a system has composed.
    Picture(Box<Picture>),
    /// Nodes, links and messages in flight.
    Topology(Topology),
    /// One bar per thing, with the expected value marked.
    Bars(Bars),
    /// Rows and columns.
    Table(Table),
    /// Values over time.
    Series(Series),
}

/// The colour of a thing by its role; the theme decides how it looks.
#[derive(
    Clone, Copy, Debug, Default, Eq, Hash, Ord, PartialEq, PartialOrd, Serialize, Deserialize,
)]
#[serde(rename_all = "kebab-case")]
pub enum Tone {
    /// Text and strong lines.
    #[default]
    Ink,
    /// Quiet text and marks.
    Muted,
    /// Hairlines.
    Hair,
    /// The one thing to look at now.
    Accent,
    /// Good, alive, held.
    Ok,
    /// Bad, down, broken.
    Bad,
    /// The background.
    Paper,
    /// The background of a panel.
    Surface,
    /// A member of a data series, from 0; the palette (Okabe-Ito) repeats after its last.
    Series(u8),
    /// The same member as an area, where its colour is purer: a word always says it as well.
    Area(u8),
    /// Behind words, as a marker pen leaves it.
    Mark,
}

impl Tone {
    /// The same colour as an area has it.
    #[must_use]
    pub const fn area(self) -> Self {
        match self {
            Self::Series(member) => Self::Area(member),
            other => other,
        }
    }
}

/// Whether a node works, told by shape and label as well as by tone.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum NodeStatus {
    /// Running.
    #[default]
    Up,
    /// Crashed.
    Down,
    /// Paused: alive, but handling nothing.
    Paused,
}

/// Nodes, links and messages in flight.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Topology {
    /// Above the picture; empty for none.
    pub title: Label,
    /// Every node, in the kernel's order.
    pub nodes: Vec<TopologyNode>,
    /// Links worth drawing, as pairs of indexes into `nodes`.
    pub links: Vec<TopologyLink>,
    /// Messages in flight now.
    pub messages: Vec<TopologyMessage>,
    /// Messages that were lost a moment ago.
    pub losses: Vec<TopologyLoss>,
    /// While the network is split: on which side of the split each node is, in the order of
    /// `nodes`. Empty while it is whole.
    pub sides: Vec<u32>,
    /// What the nodes' timers are, for the legend, e.g. "election timeout".
    #[serde(default)]
    pub timer_name: Label,
}

/// The shape of a node.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum NodeKind {
    /// A circle.
    #[default]
    Server,
    /// A laptop.
    Client,
    /// A cylinder.
    Storage,
    /// A box, for a load balancer, a cache or a registry.
    Box,
}

/// A node of a [`Topology`].
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct TopologyNode {
    /// The name commands use, e.g. "D" or "3".
    pub name: Label,
    /// Within the node where it fits, else beside it, e.g. "3".
    pub label: Label,
    /// Beside the node, in its tone, e.g. "term 3"; may be empty.
    pub state: Label,
    /// Beside the node, in grey, e.g. "246 keys"; may be empty.
    pub caption: Label,
    /// What the node holds, in a row beneath its caption; may be empty.
    pub cells: Vec<TopologyCell>,
    /// Working, crashed or paused.
    pub status: NodeStatus,
    /// The node's own tone.
    pub tone: Tone,
    /// Place in the picture, each from 0 to 1; none: the painter sets nodes on a circle.
    pub place: Option<(f32, f32)>,
    /// Solid, with a star: leader, coordinator, current target.
    pub lead: bool,
    /// Tinted: it holds the value that is being followed.
    pub filled: bool,
    /// Its shape.
    pub kind: NodeKind,
    /// Beside the node, in bold, e.g. "Follower". "Crashed" and "Paused" take its place.
    pub role: Label,
    /// Dashed: it stands for election.
    pub candidate: bool,
    /// The share of its timer that is left, from 1 to 0.
    pub timer: Option<f32>,
    /// How many requests wait in its queue, if it has one.
    pub queue: Option<u32>,
}

/// A thing that a node holds: an entry of its log, a number of its version vector.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct TopologyCell {
    /// A few characters.
    pub label: Label,
    /// Its tone.
    pub tone: Tone,
    /// Filled: up to date, committed. Else it has a broken outline.
    pub solid: bool,
}

/// A link of a [`Topology`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct TopologyLink {
    /// Index of one end in `nodes`.
    pub a: u32,
    /// Index of the other end in `nodes`.
    pub b: u32,
    /// Messages do not pass.
    pub cut: bool,
}

/// A message in flight in a [`Topology`].
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct TopologyMessage {
    /// The message's number among those of its sender; see [`push_message_id`].
    pub number: u32,
    /// It is a copy, and its number is one among its sender's copies.
    pub copy: bool,
    /// Index of the sender in `nodes`.
    pub from: u32,
    /// Index of the receiver in `nodes`.
    pub to: u32,
    /// How far it has come, from 0 (just sent) to 1 (arriving): elapsed over latency.
    pub progress: f32,
    /// What it is, e.g. "Transfer key_7".
    pub label: Label,
    /// Its tone, e.g. its sender's.
    pub tone: Tone,
    /// Its name in the protocol, written beside it, e.g. "RequestVote".
    pub name: Cow<'static, str>,
    /// A second line, shown while there are few messages, e.g. "term 3".
    pub detail: Label,
    /// Hollow: it answers another message.
    pub reply: bool,
}

impl TopologyMessage {
    /// The `detail` of a message that a user holds back.
    pub const HELD_BACK: &str = "held back";

    /// Whether a user holds it back.
    #[must_use]
    pub fn is_held(&self) -> bool {
        *self.detail == *Self::HELD_BACK
    }
}

/// Adds the id of a message to a text, as commands name it: "2.17", or "2.c3" for a copy.
///
/// The stage names thousands of messages sixty times a second, so their ids are not kept but
/// written where they are wanted.
pub fn push_message_id(out: &mut String, sender: &str, number: u32, copy: bool) {
    // Writing to a text cannot fail.
    let _ = write!(out, "{sender}.{}{number}", if copy { "c" } else { "" });
}

/// A message that was lost a moment ago in a [`Topology`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct TopologyLoss {
    /// Index of the sender in `nodes`.
    pub from: u32,
    /// Index of the receiver in `nodes`.
    pub to: u32,
    /// How much of its way it had gone, from 0 to 1.
    pub way: f32,
    /// How much of the time in which it is shown has gone, from 0 to 1: it fades.
    pub age: f32,
    /// The tone it had in flight.
    pub tone: Tone,
    /// It was lost as it was sent, so it is first shown travelling to where it is dropped.
    #[serde(default)]
    pub at_send: bool,
}

/// One bar per thing.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Bars {
    /// E.g. "Load per node".
    pub title: Label,
    /// Unit of the values, e.g. "keys".
    pub unit: Label,
    /// Top to bottom.
    pub bars: Vec<Bar>,
}

/// A bar of [`Bars`].
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Bar {
    /// E.g. "A".
    pub label: Label,
    /// Its own tone.
    pub tone: Tone,
    /// Length, at least 0.
    pub value: f64,
    /// The value as text, e.g. "273".
    pub text: Label,
    /// Where theory expects its end; none where there is no theory.
    pub expected: Option<f64>,
}

/// Rows and columns of text. The first column names the row.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Table {
    /// E.g. "Moves from (row) to (column)".
    pub title: Label,
    /// Column heads.
    pub columns: Vec<Column>,
    /// Cells, one vector per row, as many as there are columns.
    pub rows: Vec<Vec<Label>>,
}

/// A column of a [`Table`].
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Column {
    /// Its head.
    pub label: Label,
    /// Numbers are set flush right with tabular figures.
    pub numeric: bool,
}

/// Values over time, drawn as a chart with axes.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Series {
    /// E.g. "Keys in place".
    pub title: Label,
    /// Name and unit of the horizontal axis, e.g. "time (s)".
    pub x_label: Label,
    /// Name and unit of the vertical axis, e.g. "keys".
    pub y_label: Label,
    /// The lines.
    pub lines: Vec<SeriesLine>,
    /// Moments to mark on the horizontal axis, e.g. faults.
    pub marks: Vec<SeriesMark>,
}

/// A line of a [`Series`].
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct SeriesLine {
    /// Its name in the legend.
    pub label: Label,
    /// Its tone; the painter adds a dash so that tone is never alone.
    pub tone: Tone,
    /// Points, ascending in x.
    pub points: Vec<(f64, f64)>,
    /// The value jumps: each holds until the next point, as a count does. Otherwise points are
    /// joined by straight lines.
    pub step: bool,
    /// Theory rather than measurement: drawn dashed.
    pub expected: bool,
}

/// A marked moment of a [`Series`].
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct SeriesMark {
    /// Where on the horizontal axis.
    pub x: f64,
    /// What happened, e.g. "join D".
    pub label: Label,
}
