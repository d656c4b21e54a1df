//! The latest entries of every log, as the result picture and the mechanism both show them.

use std::ops::RangeInclusive;

use faultline_runtime::text::shortened;
use faultline_sim::{NodeId, Status, World};
use faultline_view::{Label, Tone};

use super::client::automatic_number;
use super::log::{Entry, Update};
use super::nodes;
use super::process::Node;
use super::server::Role;
use super::state_machine::Request;

/// No view shows more entries of a log than this.
pub const MAX_ENTRIES_SHOWN: u32 = 8;
/// How many of the palette's colours are used for terms: all but grey and black.
const COLOUR_COUNT: u32 = 6;

/// The colour of a term.
pub fn term_tone(term: u32) -> Tone {
    match term {
        0 => Tone::Muted,
        _ => Tone::Series(((term - 1) % COLOUR_COUNT) as u8),
    }
}

/// The ends of all logs.
pub struct Logs {
    pub rows: Vec<Row>,
    /// The highest index in any log.
    last: u32,
}

/// The end of one node's log.
pub struct Row {
    pub node: NodeId,
    pub is_leader: bool,
    pub is_down: bool,
    /// The node cannot exchange messages with the node in the row above.
    pub is_cut_off: bool,
    /// The index of its last entry, and of the last one that it knows to be committed.
    pub last: u32,
    pub committed: u32,
    cells: Vec<Cell>,
}

/// One entry.
pub struct Cell {
    pub index: u32,
    /// None for an entry that a snapshot has replaced.
    pub term: Option<u32>,
    /// Labels for its command, from the longest to the shortest.
    pub wordings: Vec<Label>,
}

impl Logs {
    pub fn of(world: &World<Node>) -> Self {
        let last = nodes(world).map(|id| world.disk(id).log.last().index);
        let last = last.max().unwrap_or(0);
        let first = last.saturating_sub(MAX_ENTRIES_SHOWN) + 1;
        // Group the rows by side of the partition. Otherwise an isolated node in the middle would
        // make it look as if there were three sides.
        let group = |node| world.network().group(node);
        let mut order: Vec<NodeId> = nodes(world).collect();
        order.sort_by_key(|node| nodes(world).position(|first| group(first) == group(*node)));
        let row = |(position, &node): (usize, &NodeId)| {
            let Node::Server(server) = world.node(node) else {
                return None;
            };
            let disk = world.disk(node);
            let cell = |index| {
                let entry = disk.log.entry(index);
                Cell {
                    index,
                    term: entry.map(|entry| entry.term),
                    wordings: entry.map_or_else(|| vec!["snapshot".into(), "…".into()], wordings),
                }
            };
            Some(Row {
                node,
                is_leader: world.is_up(node) && matches!(server.role, Role::Leader(_)),
                is_down: world.status(node) == Some(Status::Down),
                is_cut_off: position > 0 && group(order[position - 1]) != group(node),
                last: disk.log.last().index,
                committed: server.commit_index,
                cells: (first..=disk.log.last().index).map(cell).collect(),
            })
        };
        let rows = order.iter().enumerate().filter_map(row).collect();
        Self { rows, last }
    }

    /// The indexes shown in a table of `columns` columns, which follows the longest log.
    pub fn window(&self, columns: u32) -> RangeInclusive<u32> {
        let last = self.last.max(columns);
        last + 1 - columns..=last
    }

    /// Groups consecutive indexes whose entries have the same terms, for labelling. Each group is
    /// its first index, last index, label and colour. Where logs conflict, the label names every
    /// term, such as "1 or 2".
    pub fn terms(&self, window: RangeInclusive<u32>) -> Vec<(u32, u32, String, Tone)> {
        let mut runs: Vec<(u32, u32, String, Tone)> = Vec::new();
        for index in window {
            let mut names = String::new();
            let mut tone = Tone::Muted;
            let mut last = 0;
            let terms = self.rows.iter().filter_map(|row| row.cell(index)?.term);
            while let Some(term) = terms.clone().filter(|term| *term > last).min() {
                (names, tone) = match last {
                    0 => (term.to_string(), term_tone(term)),
                    _ => (format!("{names} or {term}"), Tone::Ink),
                };
                last = term;
            }
            match runs.last_mut() {
                _ if names.is_empty() => {}
                Some(run) if run.2 == names => run.1 = index,
                _ => runs.push((index, index, names, tone)),
            }
        }
        runs
    }
}

impl Row {
    pub fn cell(&self, index: u32) -> Option<&Cell> {
        self.cells.iter().find(|cell| cell.index == index)
    }

    /// The row as a sentence.
    pub fn describe(&self) -> String {
        let node = self.node;
        let committed = self.committed;
        let Some(cell) = self.cells.last() else {
            return match self.last {
                0 => format!("The log of node {node} is empty."),
                last => format!("The log of node {node} ends at index {last}."),
            };
        };
        let term = cell.term.map(|term| format!(" of term {term}"));
        format!(
            "The log of node {node} ends at index {} with “{}”{}, and its commit index is {committed}.",
            self.last,
            cell.wordings[0],
            term.unwrap_or_default(),
        )
    }
}

impl Cell {
    pub fn tone(&self) -> Tone {
        self.term.map_or(Tone::Hair, term_tone)
    }
}

fn wordings(entry: &Entry) -> Vec<Label> {
    let (full, short): (String, Option<String>) = match &entry.update {
        Update::NoOp => ("no-op".into(), None),
        Update::Members(members) => match &*members.learners {
            [] => match members.voters.len() {
                1 => ("1 voter".into(), None),
                voters => (format!("{voters} voters"), None),
            },
            [.., node] => (format!("learner {node}"), Some("learner".into())),
        },
        Update::Request { request, .. } => match request {
            Request::CreateAccount { .. } => ("sign-up".into(), Some("new".into())),
            Request::Login { .. } => ("login".into(), None),
            // The automatic client's texts differ only in their number.
            Request::Say { text } => {
                let number = automatic_number(text);
                (text.to_string(), number.map(|number| format!("#{number}")))
            }
            _ => (request.to_string(), None),
        },
    };
    // A user's text can be longer than any box, so also offer shortened forms of it.
    let length = full.chars().count();
    let prefixes = [8, 4].into_iter().filter(|chars| length > chars + 2);
    let prefixes: Vec<String> = prefixes.map(|chars| shortened(&full, chars)).collect();
    let all = [full].into_iter().chain(short).chain(prefixes);
    all.map(Label::from).collect()
}
