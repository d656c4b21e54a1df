//! Decides which moves a goal allows at a given moment. Both the menus and the judge use this.

mod split;

use faultline_run::TimedCommand;
use faultline_sim::{FaultKind, MessageId, NodeId, Status};
use faultline_systems::commands::Names;
use faultline_systems::{Lab, LogEntry};
use serde::{Deserialize, Serialize};

use crate::goals::board::{Offer, Subject};
use crate::goals::expr::Expr;
use crate::goals::scope::Scope;
use split::Split;

/// One entry of a goal's `moves`.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Rule {
    /// The moves that it allows.
    pub grant: Grant,
    /// The nodes that the rule applies to. If empty, verbs apply to all nodes, and a command is
    /// offered as a button.
    pub nodes: Vec<String>,
    /// Selects the messages that its verbs apply to, by the `event` that sent each.
    pub messages: Expr,
    /// The rule's `if`, in which `target` is the node in question.
    pub condition: Expr,
    /// The most times that an attempt may use it; none for no limit of its own.
    pub limit: Option<usize>,
    /// Time runs to the next stop after such a move.
    pub advance: bool,
    /// The tooltip of its moves; may be empty.
    pub detail: String,
}

/// The moves that a rule allows.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub enum Grant {
    /// Built-in moves, as listed under `do`.
    Verbs(Vec<Verb>),
    /// A terminal command, offered on each of the rule's nodes or as a button.
    Command {
        /// The command, in which `{node}` stands for the node's name.
        command: String,
        /// The text of its menu item or button.
        label: String,
    },
    /// A puzzle accepts every fault of its kinds, including those that no menu offers.
    Faults(Vec<FaultKind>),
}

/// A built-in move on a node, a message or the network.
#[derive(Clone, Copy, Debug, Deserialize, PartialEq, Serialize)]
#[serde(rename_all = "lowercase")]
#[expect(missing_docs, reason = "docs/goals.md describes each move")]
pub enum Verb {
    Crash,
    Restart,
    Wipe,
    Pause,
    Resume,
    Isolate,
    Partition,
    Heal,
    Hold,
    Deliver,
    Drop,
    Duplicate,
}

impl Verb {
    /// The label and command of this move on a node, if the move applies to the node's current
    /// state.
    fn for_node(self, lab: &Lab, node: NodeId, name: &str) -> Option<(&'static str, String)> {
        Some(match (self, lab.kernel().status(node)?) {
            (Self::Crash, Status::Up | Status::Paused) => ("Crash", format!("crash {name}")),
            (Self::Restart, Status::Down) => ("Restart", format!("restart {name}")),
            (Self::Wipe, _) => (
                "Restart with an empty disk",
                format!("restart {name} --empty"),
            ),
            (Self::Pause, Status::Up) => ("Pause", format!("pause {name}")),
            (Self::Resume, Status::Paused) => ("Resume", format!("resume {name}")),
            (Self::Partition, _) if lab.kernel().network().is_partitioned() => (
                "Move across the partition",
                Split::of(lab).moving(node)?.command(lab),
            ),
            (Self::Isolate | Self::Partition, _) => (
                "Cut off from the others",
                Split::of(lab).isolating(node)?.command(lab),
            ),
            _ => return None,
        })
    }

    /// The label and the command's first word for this move on a message.
    fn for_message(self, is_held: bool) -> Option<(&'static str, &'static str)> {
        match self {
            Self::Hold if !is_held => Some(("Hold back", "hold")),
            Self::Deliver => Some(("Deliver now", "deliver")),
            Self::Drop => Some(("Drop", "drop")),
            Self::Duplicate => Some(("Duplicate", "duplicate")),
            _ => None,
        }
    }
}

impl Rule {
    /// A rule that allows these moves without any restriction.
    pub fn new(grant: Grant) -> Self {
        Self {
            grant,
            nodes: Vec::new(),
            messages: Expr::TRUE,
            condition: Expr::TRUE,
            limit: None,
            advance: false,
            detail: String::new(),
        }
    }

    /// Its command and label, if it is a button.
    pub fn button(&self) -> Option<(&str, &str)> {
        match &self.grant {
            Grant::Command { command, label } if self.nodes.is_empty() => Some((command, label)),
            _ => None,
        }
    }

    pub(crate) fn offers(&self, scope: &Scope) -> Vec<Offer> {
        let mut offers = match &self.grant {
            Grant::Verbs(verbs) => {
                let mut offers = self.node_offers(verbs, scope.lab);
                offers.extend(self.message_offers(verbs, scope));
                if verbs.contains(&Verb::Heal) && has_cut_links(scope.lab) {
                    offers.push(offer(
                        Subject::System,
                        "Heal the network",
                        "heal".to_owned(),
                    ));
                }
                offers
            }
            Grant::Command { command, label } => self.command_offers(command, label, scope),
            Grant::Faults(_) => Vec::new(),
        };
        for offer in &mut offers {
            offer.advances = self.advance;
            offer.detail.clone_from(&self.detail);
        }
        offers.retain(|offer| match &offer.subject {
            Subject::Node(name) => self.holds_for(scope, name),
            _ => scope.holds(&self.condition),
        });
        offers
    }

    /// Whether the rule allows a command, which must be in its normal form.
    pub(crate) fn allows(&self, scope: &Scope, command: &str) -> bool {
        if let Grant::Faults(kinds) = &self.grant {
            return is_fault_of(kinds, scope.lab, command);
        }
        let names = scope.lab.node_names();
        let is_movable = |name: &str| self.covers(name) && self.holds_for(scope, name);
        let is_allowed_split = |split: Split| {
            split.is_divided() && split.keeps_together(|node| !is_movable(&names[node]))
        };
        self.offers(scope)
            .iter()
            .any(|offer| is_same(scope.lab, &offer.command, command))
            || self.allows_any_split()
                && Split::read(scope.lab, command).is_some_and(is_allowed_split)
    }

    pub(crate) fn allows_any_split(&self) -> bool {
        matches!(&self.grant, Grant::Verbs(verbs) if verbs.contains(&Verb::Partition))
    }

    fn covers(&self, name: &str) -> bool {
        self.nodes.is_empty() || self.nodes.iter().any(|node| node == name)
    }

    fn holds_for(&self, scope: &Scope, target: &str) -> bool {
        scope.clone().with("target", target).holds(&self.condition)
    }

    fn command_offers(&self, command: &str, label: &str, scope: &Scope) -> Vec<Offer> {
        let offer_for = |subject, command: &str| {
            let command = scope
                .lab
                .normal_form(command)
                .map_err(|why| scope.note_flaw(why.0));
            Some(offer(subject, label, command.ok()?))
        };
        if self.nodes.is_empty() {
            return Vec::from_iter(offer_for(Subject::System, command));
        }
        let names = scope.lab.node_names();
        let names = names.iter().filter(|name| self.covers(name));
        names
            .filter_map(|name| {
                offer_for(
                    Subject::Node(name.to_string()),
                    &command.replace("{node}", name),
                )
            })
            .collect()
    }

    fn node_offers(&self, verbs: &[Verb], lab: &Lab) -> Vec<Offer> {
        let mut offers = Vec::new();
        for (node, name) in lab.kernel().ids().zip(lab.node_names()) {
            if self.covers(&name) {
                let moves = verbs
                    .iter()
                    .filter_map(|verb| verb.for_node(lab, node, &name));
                offers.extend(moves.map(|(label, command)| {
                    offer(Subject::Node(name.to_string()), label, command)
                }));
            }
        }
        offers
    }

    fn message_offers(&self, verbs: &[Verb], scope: &Scope) -> Vec<Offer> {
        let mut offers = Vec::new();
        if verbs.iter().all(|verb| verb.for_message(false).is_none()) {
            return offers;
        }
        let kernel = scope.lab.kernel();
        let names = scope.lab.node_names();
        let mut ids: Vec<MessageId> = kernel.message_ids().collect();
        ids.sort_by_key(|id| (id.from, id.number));
        for id in ids {
            let is_held = kernel.held_since(id).is_some();
            let id = Names(&names).message(id);
            if send_event(scope.lab, &id)
                .is_some_and(|event| scope.about(&event).holds(&self.messages))
            {
                let moves = verbs.iter().filter_map(|verb| verb.for_message(is_held));
                offers.extend(moves.map(|(label, verb)| {
                    offer(Subject::Message(id.clone()), label, format!("{verb} {id}"))
                }));
            }
        }
        offers
    }
}

/// Whether a command is a fault of one of these kinds.
pub(crate) fn is_fault_of(kinds: &[FaultKind], lab: &Lab, command: &str) -> bool {
    let fault = TimedCommand::new(0, command).fault(Names(&lab.node_names()));
    let kind = fault.and_then(|fault| fault.ok()?.kind());
    kind.is_some_and(|kind| kinds.contains(&kind))
}

/// Whether two commands in their normal form do the same. One partition has many spellings.
pub fn is_same(lab: &Lab, command: &str, other: &str) -> bool {
    command == other
        || Split::read(lab, command).is_some_and(|split| Some(split) == Split::read(lab, other))
}

fn offer(subject: Subject, label: &str, command: String) -> Offer {
    Offer {
        subject,
        label: label.to_owned(),
        command,
        detail: String::new(),
        advances: false,
    }
}

fn has_cut_links(lab: &Lab) -> bool {
    let kernel = lab.kernel();
    kernel
        .ids()
        .any(|from| kernel.ids().any(|to| kernel.network().is_cut(from, to)))
}

/// The event that sent a message, rebuilt because a duplicate has none in the trace.
fn send_event(lab: &Lab, id: &str) -> Option<LogEntry> {
    let message = lab.message(id)?;
    Some(LogEntry {
        id: 0,
        cause: None,
        at: message.sent,
        node: Some(message.from),
        kind: "sent",
        message: Some(message.id),
        peer: Some(message.to),
        arrives: message.arrives,
        label: message.kind,
        fields: message.fields,
    })
}
