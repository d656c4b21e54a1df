//! What the key-value services did: stale reads, and writes that overwrote unread ones.

use std::collections::BTreeMap;

use faultline_nodes::{Outcome, Role};
use faultline_sim::NodeId;

use super::{Story, journal};
use crate::body::Body;

/// A successful read or write. Keys and values are JSON.
pub struct Access<'a> {
    pub call: usize,
    pub reply: usize,
    pub node: NodeId,
    pub service: NodeId,
    pub key: &'a str,
    pub value: &'a str,
    kind: Kind,
}

#[derive(PartialEq)]
enum Kind {
    Read,
    Write,
    Swap,
}

/// Every access, in the order in which the services answered.
pub struct Store<'a>(Vec<Access<'a>>);

impl<'a> Store<'a> {
    pub fn new(outcome: &'a Outcome) -> Self {
        let (mut calls, mut accesses) = (BTreeMap::new(), Vec::new());
        for (index, message) in journal::all(outcome).filter(|(_, one)| !one.is_abridged) {
            if outcome.role(message.to) == Role::Service {
                let body = Body::new(&message.body);
                if let Some(id) = body.get("msg_id") {
                    calls.insert((message.from, message.to, id), (index, body));
                }
            } else if outcome.role(message.from) == Role::Service {
                let (reply, node, service) = (Body::new(&message.body), message.to, message.from);
                let id = reply.get("in_reply_to").unwrap_or_default();
                let Some((call, body)) = calls.remove(&(node, service, id)) else {
                    continue;
                };
                let (kind, value) = match reply.text("type") {
                    "read_ok" => (Kind::Read, reply.get("value")),
                    "write_ok" => (Kind::Write, body.get("value")),
                    "cas_ok" => (Kind::Swap, body.get("to")),
                    _ => continue,
                };
                if let Some((key, value)) = body.get("key").zip(value) {
                    accesses.push(Access {
                        call,
                        reply: index,
                        node,
                        service,
                        key,
                        value,
                        kind,
                    });
                }
            }
        }
        Self(accesses)
    }

    /// Finds the last read among these calls that returned an overwritten value, and shows it with
    /// the write that it missed. Returns the read and the write.
    pub fn show_stale_read(&self, story: &mut Story, calls: &[usize]) -> Option<[&Access<'a>; 2]> {
        let mut reads = self
            .0
            .iter()
            .rev()
            .filter(|one| one.kind == Kind::Read && calls.contains(&one.call));
        let [read, write] = reads.find_map(|read| {
            let mut writes = self.0.iter().rev().filter(|one| {
                one.kind != Kind::Read
                    && one.reply < read.reply
                    && (one.service, one.key) == (read.service, read.key)
            });
            let latest = writes.next().filter(|one| one.value != read.value)?;
            writes
                .any(|one| one.value == read.value)
                .then_some([read, latest])
        })?;
        story
            .messages
            .extend([write.call, write.reply, read.call, read.reply]);
        story.remarks.insert(read.reply, "Stale read".into());
        Some([read, write])
    }

    /// The first time that a node read a key and then overwrote another node's different value:
    /// its read, the other's write and its own write.
    pub fn lost_update(&self) -> Option<[&Access<'a>; 3]> {
        let mut reads = BTreeMap::new();
        let mut writes = BTreeMap::new();
        self.0.iter().find_map(|access| {
            let key = (access.service, access.key);
            if access.kind == Kind::Read {
                reads.insert((access.node, key), access);
                return None;
            }
            let previous = writes.insert(key, access);
            let (read, other) = reads.remove(&(access.node, key)).zip(previous)?;
            let is_blind = access.kind == Kind::Write
                && other.node != access.node
                && other.value != read.value;
            is_blind.then_some([read, other, access])
        })
    }
}
