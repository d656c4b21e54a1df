//! A checker's findings, and the verdict on a run.

use std::borrow::Cow;
use std::fmt::Display;
use std::rc::Rc;

use faultline_runtime::Scene;
use faultline_sim::property::LivenessState;
use faultline_sim::{FaultKind, Monitor, NodeId, Span, Time};
use faultline_view::Label;

use super::Profile;
use super::highlights::Highlights;
use super::history::History;
use super::settings::Settings;
use super::workload::guarantee;

pub const OUT_OF_BUDGET: &str = "The checker found no error, but ran out of budget. Try a lower \
                                 rate or a shorter run.";
pub const NO_TIME: &str = "The nodes had no time to converge after the last fault.";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Category {
    /// A response has the wrong type or fields.
    Invalid,
    /// The responses cannot all be true.
    Incorrect,
    /// A node sent too many messages.
    Storm,
}

/// The anomalies that verdicts and reports treat specially.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FindingKind {
    /// A request that had to succeed failed.
    Unavailable,
    /// A final read lacks a value.
    MissingValue,
    /// A read returned a value that no client had added.
    InventedValue,
    /// A final read of a counter is wrong.
    WrongTotal,
    /// A read of a counter is not the sum of any additions so far.
    ImpossibleTotal,
    /// An acknowledged write has disappeared.
    LostWrite,
    /// A register's history fits no order.
    NotLinearizable,
    /// An ID was given out twice.
    DuplicateId,
    /// A poll returned a message whose send was rejected.
    AbortedSend,
    /// A transaction read the write of one that was aborted.
    AbortedTransaction,
}

impl FindingKind {
    const fn name(self) -> &'static str {
        match self {
            Self::Unavailable => "Unavailable",
            Self::MissingValue => "Missing value",
            Self::WrongTotal => "Wrong total",
            Self::InventedValue => "Invented value",
            Self::ImpossibleTotal => "Impossible total",
            Self::LostWrite => "Lost write",
            Self::NotLinearizable => "Not linearizable",
            Self::DuplicateId => "Duplicate ID",
            Self::AbortedSend | Self::AbortedTransaction => "Aborted read",
        }
    }
}

/// Something wrong, with the requests that show it.
#[derive(Clone, Debug)]
pub struct Finding {
    pub category: Category,
    pub kind: Option<FindingKind>,
    /// The anomaly's name, such as "Lost write".
    pub name: Label,
    /// A description of what happened, as a clause.
    pub text: String,
    /// Indices into the history, in order.
    pub requests: Vec<usize>,
    /// The request that is blamed. `node` is the node that it was sent to.
    pub blamed: Option<usize>,
    pub node: NodeId,
    pub highlights: Highlights,
    /// The value that a set's read invented, or the upper bound on a counter that was read wrongly.
    /// It is kept apart from `text` for systems that word or export the finding themselves.
    pub figure: i64,
    pub at: Option<Time>,
    /// The line that sent the offending response.
    pub line: Option<u32>,
}

impl Finding {
    /// A finding about these requests, of which the last is blamed.
    pub fn new(name: &str, text: String, history: &History, requests: &[usize]) -> Self {
        let blamed = requests.last().copied();
        let ends = requests.iter().filter_map(|index| history[*index].end);
        let mut requests = requests.to_vec();
        let at = ends.max();
        requests.sort();
        requests.dedup();
        Self {
            category: Category::Incorrect,
            kind: None,
            name: name.into(),
            text,
            requests,
            blamed,
            node: blamed.map_or(NodeId(0), |index| history[index].node),
            highlights: Highlights::default(),
            figure: 0,
            at,
            line: blamed.and_then(|index| history[index].replied.as_ref()?.1.1),
        }
    }

    /// Like [`Self::new`], with the usual name for its kind.
    pub fn of(kind: FindingKind, text: String, history: &History, requests: &[usize]) -> Self {
        Self {
            kind: Some(kind),
            ..Self::new(kind.name(), text, history, requests)
        }
    }

    /// Limits the quotations of its requests to one key, and keeps these values in them.
    pub fn highlighting(mut self, key: String, values: &[&dyn Display]) -> Self {
        self.highlights.keys.push(key);
        (self.highlights.values).extend(values.iter().map(|value| value.to_string()));
        self
    }

    pub fn sentence(&self) -> String {
        format!("{}: {}.", self.name, self.text)
    }
}

pub enum Safety {
    Kept,
    Violated(Finding),
    Undecided,
}

#[derive(Clone, Debug)]
pub enum Verdict {
    Running,
    /// The run passed, possibly with a warning.
    Passed(Option<Rc<Finding>>),
    Undecided(Cow<'static, str>),
    /// A response was wrong.
    Incorrect(Rc<Finding>),
    /// Too many requests failed.
    Unavailable(Rc<Finding>),
}

impl Verdict {
    pub const fn is_right(&self) -> bool {
        !matches!(self, Self::Incorrect(_))
    }

    pub const fn goal(&self) -> LivenessState {
        match self {
            Self::Running | Self::Undecided(_) => LivenessState::Idle,
            Self::Passed(_) => LivenessState::Met,
            Self::Incorrect(_) | Self::Unavailable(_) => LivenessState::Missed,
        }
    }

    /// The finding that the stage explains.
    pub fn finding(&self) -> Option<&Finding> {
        match self {
            Self::Incorrect(finding) | Self::Unavailable(finding) => Some(finding),
            Self::Passed(warning) => warning.as_deref(),
            _ => None,
        }
    }

    /// The verdict in a sentence or two.
    pub fn reason(&self, settings: &Settings, now: Time) -> String {
        match self {
            Self::Incorrect(finding) | Self::Unavailable(finding) => finding.sentence(),
            Self::Undecided(reason) => reason.to_string(),
            Self::Running => {
                let end = settings.final_reads().max(now) + settings.timeout;
                let until = end.as_secs_f64().ceil() as u64;
                format!("The workload is still running; try --until {until}s.")
            }
            Self::Passed(None) => format!("{}.", guarantee(settings)),
            // Nothing can be claimed of every node when one of them could not be read.
            Self::Passed(Some(warning))
                if warning.kind == Some(FindingKind::Unavailable)
                    && !settings.workload.is_transactional() =>
            {
                format!("No anomaly was found, but {}.", warning.text)
            }
            Self::Passed(Some(warning)) => {
                format!("{}, but {}.", guarantee(settings), warning.text)
            }
        }
    }
}

/// Declares the two properties that every profile has.
pub fn watch<P: Profile>(
    monitor: &mut Monitor<Scene<P>>,
    is_right: fn(&Scene<P>) -> bool,
    goal: fn(&Scene<P>) -> LivenessState,
) {
    let faults = &[FaultKind::Crash, FaultKind::Partition];
    monitor.always(
        "right",
        "No node returns an incorrect response",
        faults,
        is_right,
    );
    let text = "The workload completes and passes the checker";
    // The end of the workload is the deadline.
    monitor.eventually_within("passed", text, &[], |_| Span::ZERO, goal);
}
