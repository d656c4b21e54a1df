//! From the simulator to the nodes: acting on each new entry of the trace.

use faultline_programmable::stdio;
use faultline_sim::{Entry, Fault, Kind, MessageId, NodeId};

use super::Driver;
use crate::outcome::is_service;
use crate::{Fate, Mistake, envelope};

impl Driver<'_> {
    pub(super) fn follow_trace(&mut self) -> Result<(), Mistake> {
        let entries: Vec<Entry> = self
            .lab
            .entries(self.last_entry + 1, usize::MAX)
            .cloned()
            .collect();
        self.last_entry = self.lab.last_entry();
        for Entry {
            kind, node, time, ..
        } in entries
        {
            match (kind, node) {
                (Kind::Started, Some(node)) if self.is_server(node) => self.start(node)?,
                (Kind::Faulted { fault }, _) => self.on_fault(&fault)?,
                (Kind::Sent { id, to, .. }, _) => self.on_sent(id, to),
                (Kind::Duplicated { id, original, .. }, _) => self.journal.duplicate(original, id),
                (Kind::Delivered { id, .. }, _) => self.record_fate(id, Fate::Delivered(time)),
                (Kind::Dropped { id, why, .. }, _) => {
                    self.record_fate(id, Fate::Dropped(time, why))
                }
                _ => {}
            }
        }
        Ok(())
    }

    fn start(&mut self, node: NodeId) -> Result<(), Mistake> {
        self.servers[node.index()].started = Some(self.lab.now());
        let started = self
            .cluster
            .start(node, &self.names[node.index()], self.lab.now());
        started.map_err(|mistake| mistake.by(node))
    }

    fn kill(&mut self, node: NodeId) {
        if self.servers[node.index()].started.take().is_some() {
            self.cluster.kill(node);
            self.servers[node.index()].stdout.take();
            self.flush_stderr(node, self.lab.now());
            self.note(node, "Faultline killed the program.");
        }
    }

    fn note(&mut self, node: NodeId, text: &str) {
        self.servers[node.index()].log.note(self.lab.now(), text);
    }

    fn on_fault(&mut self, fault: &Fault) -> Result<(), Mistake> {
        match *fault {
            Fault::Crash { node } if self.is_server(node) => self.kill(node),
            Fault::Restart { node, .. } if self.is_server(node) => {
                self.kill(node);
                self.note(node, "Faultline started the program again.");
                self.start(node)?;
            }
            Fault::Pause { node } if self.is_server(node) => {
                self.cluster.pause(node);
                self.note(node, "Faultline paused the program.");
            }
            Fault::Resume { node } if self.is_server(node) => {
                self.cluster.resume(node, self.lab.now());
                self.note(node, "Faultline let the program continue.");
            }
            _ => {}
        }
        Ok(())
    }

    fn on_sent(&mut self, id: MessageId, to: NodeId) {
        let sent = if self.is_server(id.from) {
            self.live.pop()
        } else {
            stdio::body(&self.lab, id).map(|body| (id.from, body.into()))
        };
        // The body of a request that was dropped as it was sent is no longer available.
        let (src, body) = sent.unwrap_or_else(|| (id.from, "{}".into()));
        let index = self.journal.send(id, src, to, self.lab.now(), body);
        self.observer
            .message(index, &self.journal.messages[index], &self.names);
    }

    fn record_fate(&mut self, id: MessageId, fate: Fate) {
        let Some(index) = self.journal.record_fate(id, fate) else {
            return;
        };
        let message = &self.journal.messages[index];
        self.observer.message(index, message, &self.names);
        let (from, to) = (message.from, message.to);
        if let Fate::Delivered(now) = fate {
            let (src, dest) = (&self.names[message.src.index()], &self.names[to.index()]);
            if self.is_server(to) {
                self.cluster
                    .write(to, envelope::write(index, src, dest, &message.body), now);
            }
            if self.is_server(from) && !is_service(dest) {
                self.budget.spend();
            }
        }
        if self.is_server(from) && self.is_server(to) {
            self.journal.compact(index);
        }
    }
}
