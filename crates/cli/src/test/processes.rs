//! A cluster of real processes, paced by the wall clock.
//!
//! Each pipe has a thread, which works on every platform and timestamps output as it appears.

mod clock;
mod executable;
#[cfg(unix)]
pub mod family;
mod input;
mod node;
#[cfg_attr(unix, path = "processes/unix.rs")]
#[cfg_attr(windows, path = "processes/windows.rs")]
mod os;
mod output;

use std::collections::BTreeMap;
use std::mem;
use std::sync::Arc;

use faultline_nodes::{Cluster, Event, EventKind, Mistake};
use faultline_sim::{NodeId, Span, Time};

use clock::Clock;
pub use executable::Executable;
use node::Node;
use output::Output;

const INSPECTION_INTERVAL: Span = Span::from_millis(50);

/// A cluster whose nodes are real processes. Dropping it ends them.
pub struct Processes<'a> {
    executable: &'a Executable,
    args: &'a [String],
    nodes: BTreeMap<NodeId, Node>,
    clock: Arc<Clock>,
    output: Output,
    /// The latest time that has been reported.
    reached: Time,
    last_inspection: Time,
    lost: Span,
    /// When each message was due at its node, and how much later it was handed over.
    delays: Vec<(Time, Span)>,
    /// The value of `Clock::lost` when the latest delay was recorded.
    lost_at_last_delay: Span,
    has_output: bool,
}

impl<'a> Processes<'a> {
    pub fn new(executable: &'a Executable, args: &'a [String]) -> Self {
        let clock = Arc::new(Clock::start());
        Self {
            executable,
            args,
            nodes: BTreeMap::new(),
            output: Output::new(Arc::clone(&clock)),
            clock,
            reached: Time::ZERO,
            last_inspection: Time::ZERO,
            lost: Span::ZERO,
            delays: Vec::new(),
            lost_at_last_delay: Span::ZERO,
            has_output: false,
        }
    }

    /// The total time by which the clock was set back because the simulator fell behind.
    pub const fn time_lost(&self) -> Span {
        self.lost
    }

    /// The delivery delays of the messages due at or after `start`, in ascending order.
    pub fn delays_since(&self, start: Time) -> Vec<Span> {
        let later = self.delays.iter().filter(|(due, _)| *due >= start);
        let mut delays: Vec<Span> = later.map(|(_, delay)| *delay).collect();
        delays.sort_unstable();
        delays
    }

    fn inspect(&mut self) -> Option<Event> {
        let now = self.reached;
        if now.since(self.last_inspection) < INSPECTION_INTERVAL {
            return None;
        }
        self.last_inspection = now;
        let mut nodes = self.nodes.iter_mut();
        nodes.find_map(|(id, node)| Some(Event::new(now, *id, node.inspect(now)?)))
    }
}

impl Cluster for Processes<'_> {
    fn is_deterministic(&self) -> bool {
        false
    }

    fn start(&mut self, id: NodeId, name: &str, now: Time) -> Result<(), Mistake> {
        let mut command = self.executable.command();
        command.args(self.args);
        let node = Node::start(command, id, name, &self.output, now)
            .map_err(|error| self.executable.explain(&error))?;
        self.nodes.insert(id, node);
        Ok(())
    }

    fn kill(&mut self, id: NodeId) {
        self.nodes.remove(&id);
    }

    fn pause(&mut self, id: NodeId) {
        if let Some(node) = self.nodes.get_mut(&id) {
            node.pause();
        }
    }

    fn resume(&mut self, id: NodeId, now: Time) {
        if let Some(node) = self.nodes.get_mut(&id) {
            node.resume(now);
        }
    }

    fn write(&mut self, id: NodeId, line: String, now: Time) {
        // The nodes' timers run on real time, so the delay includes however far the clock was set
        // back since the previous message.
        let lost = self.clock.lost();
        let set_back = lost - mem::replace(&mut self.lost_at_last_delay, lost);
        self.delays
            .push((now, self.clock.now().since(now) + set_back));
        if let Some(node) = self.nodes.get_mut(&id) {
            node.write(line);
        }
    }

    fn next(&mut self, until: Time) -> Option<Event> {
        self.lost = self.clock.lost();
        if let Some(event) = self.inspect() {
            return Some(event);
        }
        while let Some(chunk) = self.output.next(until) {
            // Two threads may queue their chunks out of order.
            self.reached = self.reached.max(chunk.at);
            let id = chunk.source.node;
            if let Some(kind) = self.nodes.get_mut(&id).and_then(|node| node.accept(chunk)) {
                self.has_output |= matches!(kind, EventKind::Stdout(_));
                return Some(Event::new(self.reached, id, kind));
            }
        }
        self.reached = self.reached.max(until);
        None
    }

    fn diagnose(&mut self, id: NodeId) -> Option<Mistake> {
        // The checker may have taken a while, so set the clock back rather than count that against
        // the node.
        self.clock.keep_near(self.reached);
        self.nodes
            .remove(&id)?
            .diagnose(&mut self.output, self.reached)
    }

    fn unread_lines(&mut self, id: NodeId) -> usize {
        self.nodes.get_mut(&id).map_or(0, Node::unread_lines)
    }

    fn caveat(&self) -> Option<String> {
        self.executable.caveat().filter(|_| !self.has_output)
    }
}
