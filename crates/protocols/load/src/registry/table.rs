//! The registry: it lists the live nodes, and removes those that fall silent.

use faultline_sim::{NodeId, Outbox, Time};
use litemap::LiteMap;

use super::process::{HttpStatus, Line, Message, Node, NodeList, Timer};

/// When the registry last heard from each listed node. It is kept only in memory.
#[derive(Clone, Debug, Default)]
pub struct Table {
    pub last_seen: LiteMap<NodeId, Time>,
}

impl Table {
    pub fn start(out: &mut Outbox<'_, Node>) {
        out.set_timer(Timer::Prune, out.config().prune_every);
    }

    /// Removes the entries whose TTL has run out, and schedules the next prune.
    pub fn prune(&mut self, out: &mut Outbox<'_, Node>) {
        Self::start(out);
        self.expire(out);
    }

    /// Answers a lookup. It removes expired entries first, because the next periodic prune may come
    /// long after their TTL.
    pub fn on_lookup(&mut self, client: NodeId, request: u32, out: &mut Outbox<'_, Node>) {
        self.expire(out);
        let nodes = NodeList(self.last_seen.keys().copied().collect());
        out.send(client, Message::Entries { nodes, request });
    }

    fn expire(&mut self, out: &mut Outbox<'_, Node>) {
        let now = out.clock();
        let ttl = out.config().ttl;
        self.last_seen.retain(|&node, last_seen| {
            let is_fresh = now.since(*last_seen) <= ttl;
            if !is_fresh {
                out.log(Line::Expired(node));
                out.count("expired", 1);
            }
            is_fresh
        });
    }

    pub fn on_register(&mut self, node: NodeId, out: &mut Outbox<'_, Node>) {
        self.last_seen.insert(node, out.clock());
        out.log(Line::Registered(node));
        out.count("registrations", 1);
        out.send(node, Message::Registered);
    }

    pub fn on_heartbeat(&mut self, node: NodeId, out: &mut Outbox<'_, Node>) {
        let says = match self.last_seen.get_mut(&node) {
            Some(last_seen) => {
                *last_seen = out.clock();
                HttpStatus::Ok
            }
            None => out.config().unknown_heartbeat,
        };
        out.send(node, Message::HeartbeatReply { says });
    }
}
