//! Tracks a pane's nodes as its commands are applied one by one.

use std::ops::Range;
use std::rc::Rc;

use faultline_run::TimedCommand;
use faultline_sim::{NodeId, Status, Time};
use faultline_systems::code::{CodeSpec, TapePlayer};
use faultline_systems::commands::{FaultVerb, Words};
use faultline_systems::{Lab, MetricValue};
use faultline_view::Label;

use super::pane_run::PaneRun;

/// The most events simulated to look ahead in one run, so that a slider stays responsive.
pub(super) const MAX_EVENTS: u64 = 300_000;
/// The metric that holds the leader's number, and the word for that node in Raft's commands.
pub(super) const LEADER: &str = "leader";

pub(super) struct Cluster {
    pub lab: Lab,
    /// The nodes so far, in the kernel's order.
    pub names: Vec<Label>,
    pub leader: Option<usize>,
    /// Whether the run is simulated. If not, only the names are known.
    pub is_simulated: bool,
}

impl Cluster {
    /// The pane at its start, without its commands.
    pub fn start(pane: &PaneRun) -> Self {
        let needs_program =
            |code: &&CodeSpec| pane.has_program || (code.needs)(&pane.values).is_some();
        let lab = match pane.system.code.as_ref().filter(needs_program) {
            Some(code) => (code.start)(
                &pane.values,
                pane.seed,
                Rc::new(TapePlayer::new(Rc::default())),
            ),
            None => (pane.system.start)(&pane.values, pane.seed),
        };
        Self {
            names: lab.node_names(),
            lab,
            leader: None,
            is_simulated: false,
        }
    }

    /// The pane after its commands up to a time.
    pub fn at(pane: &PaneRun, at: u64) -> Self {
        let mut cluster = Self::start(pane);
        for command in pane.commands.iter().filter(|command| command.at <= at) {
            cluster.apply(command.at, &command.text);
        }
        cluster
    }

    pub fn advance(&mut self, to: u64) {
        let budget = MAX_EVENTS.saturating_sub(self.lab.events());
        self.is_simulated =
            self.is_simulated && self.lab.seek(Time::from_nanos(to), budget).reached;
        self.leader = None;
        if self.is_simulated {
            self.names = self.lab.node_names();
            let metrics = self.lab.metrics();
            self.leader = match metrics.iter().find(|(name, _)| &**name == LEADER) {
                Some((_, MetricValue::Int(number))) => self.find(&number.to_string()),
                _ => None,
            };
        }
    }

    /// Places a command, and returns it in its normal form; none if it is refused.
    pub fn apply(&mut self, at: u64, text: &str) -> Option<TimedCommand> {
        let id = self.lab.insert(Time::from_nanos(at), text).ok()?;
        let added_node = self.added_node(text);
        self.names.extend(added_node.map(Label::from));
        Some(TimedCommand::new(at, self.lab.command(id)?.text))
    }

    pub fn find(&self, name: &str) -> Option<usize> {
        self.names.iter().position(|known| &**known == name)
    }

    /// The node in this cluster that corresponds to `node` in `other`, allowing for a setting that
    /// renames it: shard `B` becomes `B1` when it is replicated, and `client` becomes `c1` when
    /// there are several clients.
    pub fn corresponding_node(&self, other: &Self, node: usize) -> Option<usize> {
        let name = &other.names[node];
        if self.names.get(node) == Some(name) {
            return Some(node);
        }
        self.find(name).or_else(|| {
            let is_client =
                |names: &[Label]| names.get(node).is_some_and(|name| &**name == "client");
            let renamed = (self.find(&format!("{name}1")))
                .or_else(|| self.find(name.strip_suffix('1').filter(|stem| stem.len() == 1)?))
                .or_else(|| (is_client(&self.names) || is_client(&other.names)).then_some(node))?;
            other
                .find(self.names.get(renamed)?)
                .is_none()
                .then_some(renamed)
        })
    }

    pub fn is_up(&self, node: usize) -> bool {
        let status = self.lab.kernel().status(NodeId(node as u32));
        !matches!(status, Some(Status::Down | Status::Paused))
    }

    /// The groups of interchangeable nodes: those named in sequence, such as `n1`, `n2` and `n3`.
    pub fn groups(&self) -> Vec<Range<usize>> {
        let follows = |name: &Label, next: &Label| successor(name).as_deref() == Some(&**next);
        let mut end = 0;
        let ranges = self.names.chunk_by(follows).map(|group| {
            end += group.len();
            end - group.len()..end
        });
        ranges.collect()
    }

    /// The nodes of this cluster that are of the same kind as `node` in `other`.
    pub fn peers(&self, other: &Self, node: usize) -> Range<usize> {
        let group_of = |cluster: &Self, node| {
            cluster
                .groups()
                .into_iter()
                .find(|group| group.contains(&node))
        };
        let member = (self.corresponding_node(other, node))
            .or_else(|| self.corresponding_node(other, group_of(other, node)?.start));
        member
            .and_then(|member| group_of(self, member))
            .unwrap_or_default()
    }

    /// The name of the next node to join.
    pub fn next_name(&self) -> Option<String> {
        successor(self.names.last()?)
    }

    /// The new node that a command adds.
    pub fn added_node(&self, text: &str) -> Option<String> {
        match join_argument(text)? {
            "" => self.next_name(),
            name => self.find(name).is_none().then(|| name.to_owned()),
        }
    }

    /// A command that adds a node, changed to add this cluster's next one.
    pub fn join_next(&self, text: &str) -> Option<String> {
        match text.split_once(' ') {
            Some((verb, _)) => Some(format!("{verb} {}", self.next_name()?)),
            None => Some(text.to_owned()),
        }
    }

    /// Replaces each of this cluster's nodes in a command; none if one has no replacement.
    pub fn rename(
        &self,
        text: &str,
        replace: &mut dyn FnMut(usize) -> Option<Label>,
    ) -> Option<String> {
        const SEPARATORS: [char; 3] = [',', '|', '>'];
        let fault = Words::split(text).fault_verb();
        let may_name_node = !matches!(fault, None | Some(FaultVerb::Loss | FaultVerb::Duplication));
        let mut usages = self.lab.info().commands.iter().map(|spec| spec.usage);
        let usage = usages.find(|usage| verb(usage) == verb(text));
        let mut usage_words = usage.unwrap_or_default().split(' ');
        let mut words = Vec::new();
        for (index, word) in text.split(' ').enumerate() {
            let names_nodes = matches!(usage_words.next(), Some("<node>" | "[node]"))
                || may_name_node && index == 1;
            let mut renamed = String::new();
            for part in word.split_inclusive(SEPARATORS) {
                let name = part.trim_end_matches(SEPARATORS);
                match self.find(name).filter(|_| names_nodes) {
                    Some(node) => renamed.extend([&*replace(node)?, &part[name.len()..]]),
                    None => renamed.push_str(part),
                }
            }
            words.push(renamed);
        }
        Some(words.join(" "))
    }
}

pub(super) fn verb(text: &str) -> &str {
    Words::split(text).verb()
}

/// The node name in an `add` or `add-member` command, which may be empty; none for other commands.
pub(super) fn join_argument(text: &str) -> Option<&str> {
    let words = Words::split(text);
    matches!(words.verb(), "add" | "add-member").then_some(words.rest())
}

/// The next name in a sequence: `n10` after `n9`, and `B` after `A`.
fn successor(name: &str) -> Option<String> {
    if let [letter @ b'A'..=b'Y'] = name.as_bytes() {
        return Some(char::from(letter + 1).to_string());
    }
    let stem = name.trim_end_matches(|c: char| c.is_ascii_digit());
    let number: u32 = name[stem.len()..].parse().ok()?;
    Some(format!("{stem}{}", number.checked_add(1)?))
}
