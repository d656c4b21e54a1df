//! A finished run's messages and faults, collected from its trace.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use faultline_runtime::checker::{Call, Violation};
use faultline_runtime::{Lab, Scene};
use faultline_sim::{
    Described, DropReason, EntryId, Fault, Kind, MessageId, NodeId, Payload, Span, Time,
};

use super::super::OwnNodes;
use crate::sentences::seconds;

/// A point in a run. The trace entry's ID orders events that happen at the same time.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub struct Moment {
    pub at: Time,
    entry: EntryId,
}

/// A message and what became of it. A duplicate counts as a message of its own.
#[derive(Clone)]
pub struct Message {
    id: MessageId,
    /// The message that the program sent, of which this may be a copy.
    original: MessageId,
    pub from: NodeId,
    pub to: NodeId,
    pub sent: Moment,
    pub delivered: Option<Moment>,
    pub dropped: Option<(Moment, DropReason)>,
    pub is_duplicate: bool,
    payload: Rc<dyn Payload>,
}

impl Message {
    /// The call that sent it.
    pub const fn sending(&self) -> Call {
        Call::sending(self.original, self.sent.at)
    }

    /// The call that handled this message, or the call that sent it if it never arrived.
    pub fn handling(&self) -> Call {
        self.delivered.map_or(self.sending(), |delivered| Call {
            at: delivered.at,
            node: self.to,
            message: Some(self.id),
        })
    }

    pub fn kind(&self) -> String {
        self.payload.label().into_owned()
    }

    /// The line of the program that sent it.
    pub fn line(&self) -> Option<u32> {
        self.payload.source_line()
    }

    /// A field, as Python would print it.
    pub fn field(&self, field_name: &str) -> Option<String> {
        let mut found = None;
        self.payload.details(&mut |name, value| {
            if name == field_name {
                found = Some(value.to_string());
            }
        });
        found
    }

    pub fn number(&self, name: &str) -> Option<i64> {
        self.field(name)?.parse().ok()
    }

    /// The numbers that occur anywhere in its contents, even within a string.
    pub fn numbers(&self) -> BTreeSet<i64> {
        let mut numbers = BTreeSet::new();
        self.payload.details(&mut |name, value| {
            if !matches!(name, "msg_id" | "in_reply_to") {
                let text = value.to_string();
                let digits = text.split(|c: char| !c.is_ascii_digit());
                numbers.extend(digits.filter_map(|number| number.parse::<i64>().ok()));
            }
        });
        numbers
    }

    pub fn mentions(&self, number: i64) -> bool {
        self.numbers().contains(&number)
    }
}

/// A client's request that reached a node, and the node's response.
pub struct Exchange<'a> {
    pub request: &'a Message,
    pub received: Moment,
    pub response: Option<&'a Message>,
}

pub struct Trace<'a> {
    pub run: &'a Scene<OwnNodes>,
    /// In the order in which they were sent.
    pub messages: Vec<Message>,
    /// Faults and repairs.
    pub faults: Vec<(Time, &'a Fault)>,
}

impl<'a> Trace<'a> {
    /// # Errors
    /// Undecided, if the run was so busy that the start of its trace is gone.
    pub fn of(lab: &'a Lab) -> Result<Self, Violation> {
        if (lab.entries(0, 1).next()).is_some_and(|first| first.id > EntryId(1)) {
            return Err(Violation::undecided(
                "The run has too many messages and timers to be checked.",
            ));
        }
        let mut messages = Vec::<Message>::new();
        let mut faults = Vec::new();
        let mut index_by_id = BTreeMap::new();
        for entry in lab.entries(0, usize::MAX) {
            let now = Moment {
                at: entry.time,
                entry: entry.id,
            };
            match (&entry.kind, &entry.payload) {
                (Kind::Sent { id, to, .. }, Some(payload)) => {
                    index_by_id.insert(*id, messages.len());
                    messages.push(Message {
                        id: *id,
                        original: *id,
                        from: id.from,
                        to: *to,
                        sent: now,
                        delivered: None,
                        dropped: None,
                        is_duplicate: false,
                        payload: Rc::clone(payload),
                    });
                }
                (Kind::Duplicated { id, original, .. }, _) => {
                    if let Some(index) = index_by_id.get(original).copied() {
                        index_by_id.insert(*id, messages.len());
                        messages.push(Message {
                            id: *id,
                            is_duplicate: true,
                            ..messages[index].clone()
                        });
                    }
                }
                (Kind::Delivered { id, .. }, _) => {
                    if let Some(index) = index_by_id.get(id) {
                        messages[*index].delivered = Some(now);
                    }
                }
                (Kind::Dropped { id, why, .. }, _) => {
                    if let Some(index) = index_by_id.get(id) {
                        messages[*index].dropped = Some((now, *why));
                    }
                }
                (Kind::Faulted { fault }, _) => faults.push((entry.time, fault)),
                _ => {}
            }
        }
        Ok(Self {
            run: lab.scene(),
            messages,
            faults,
        })
    }

    pub fn is_client(&self, node: NodeId) -> bool {
        self.run.config().is_client(node)
    }

    /// The requests that reached a node, in the order in which they were sent.
    pub fn exchanges(&self) -> Vec<Exchange<'_>> {
        let mut responses = BTreeMap::new();
        for message in self
            .messages
            .iter()
            .filter(|message| self.is_client(message.to))
        {
            let key = (message.from, message.to, message.number("in_reply_to"));
            responses.entry(key).or_insert(message);
        }
        let requests = self
            .messages
            .iter()
            .filter(|message| self.is_client(message.from));
        let exchanges = requests
            .filter(|message| !message.is_duplicate)
            .filter_map(|request| {
                let key = (request.to, request.from, request.number("msg_id"));
                Some(Exchange {
                    request,
                    received: request.delivered?,
                    response: responses.get(&key).copied(),
                })
            });
        exchanges.collect()
    }

    /// The time of the last fault or repair.
    pub fn last_fault(&self) -> Option<Time> {
        self.faults.last().map(|(at, _)| *at)
    }

    /// The first time in a period that a node crashed, restarted or was paused.
    pub fn interruption(&self, target: NodeId, from: Time, to: Time) -> Option<Time> {
        let interrupts = |fault: &Fault| match fault {
            Fault::Crash { node } | Fault::Restart { node, .. } | Fault::Pause { node } => {
                *node == target
            }
            _ => false,
        };
        let mut faults = self.faults.iter();
        let found = faults.find(|(at, fault)| (from..=to).contains(at) && interrupts(fault));
        found.map(|(at, _)| *at)
    }

    /// Why a message has not arrived, as a clause that can follow "but".
    pub fn why_undelivered(&self, message: &Message) -> String {
        let to = self.run.name(message.to);
        match message.dropped {
            Some((dropped, DropReason::Partition)) => {
                let mut later = self.faults.iter().filter(|(at, _)| *at >= dropped.at);
                let mut earlier = self.faults.iter().filter(|(at, _)| *at <= dropped.at);
                let is_cut_link = matches!(earlier.next_back(), Some((_, Fault::Link { .. })));
                match later.find(|(_, fault)| **fault == Fault::Heal) {
                    Some((at, _)) if is_cut_link => {
                        format!("the link was down until {}", seconds(*at))
                    }
                    Some((at, _)) => format!("the partition did not heal until {}", seconds(*at)),
                    None => format!("{to} was cut off"),
                }
            }
            Some((_, DropReason::NodeDown)) => format!("{to} was down"),
            Some(_) => "the network lost that message".into(),
            None => "that message did not arrive in time".into(),
        }
    }

    /// The message that a node sent most often to the same receiver, and how often.
    pub fn most_repeated(&self, node: NodeId) -> Option<(&Message, usize)> {
        let mut counts = BTreeMap::new();
        for message in self.messages.iter().filter(|message| message.from == node) {
            let key = (message.to, Described(&*message.payload).to_string());
            counts.entry(key).or_insert((message, 0)).1 += 1;
        }
        counts.into_values().max_by_key(|(_, count)| *count)
    }
}

/// A checker's limit in seconds.
pub fn span(limit: f64) -> Span {
    Span::from_secs(1).scaled(limit)
}
