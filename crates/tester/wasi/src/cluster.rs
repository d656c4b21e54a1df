//! Scheduling the nodes, and their output, in virtual time.

use std::collections::{BTreeMap, VecDeque};

use faultline_nodes::{Cluster, Event, EventKind, Mistake};
use faultline_sim::{NodeId, Purpose, Span, Stream, Time};

use crate::process::Process;
use crate::system::{Clock, Files, System};
use crate::{limits, mistakes};

/// The least delay before a node's output appears. Without one, nodes that answer each other would
/// stop time on a network without latency, and every race between them would go the same way.
const DELAY_MIN: Span = Span::from_micros(200);
const DELAY_MAX: Span = Span::from_micros(400);
/// Clocks differ by up to this much, since programs take seeds and IDs from the time.
const CLOCK_OFFSET_MAX: Span = Span::from_millis(1);
/// No node runs while this many bytes of output are waiting to be reported.
const QUEUED_BYTES_MAX: usize = 32 << 20;

pub struct Instances {
    code: wasmi::Module,
    has_goroutines: bool,
    seed: u64,
    args: Vec<String>,
    now: Time,
    nodes: BTreeMap<NodeId, Node>,
    /// Pending events, ordered by time and then by the order in which they were written.
    events: VecDeque<Event>,
    queued_bytes: usize,
}

/// A node's state that survives a crash, and its process if it is running.
struct Node {
    process: Option<Process>,
    is_paused: bool,
    clock_offset: Span,
    /// The seed of each incarnation's random numbers.
    seeds: Stream,
    delays: Stream,
    last_event: Time,
    files: Files,
}

impl Node {
    fn new(seed: u64, id: NodeId) -> Self {
        let stream = |which| Stream::derive(seed, Purpose::Code, 3 * u64::from(id.0) + which);
        Self {
            process: None,
            is_paused: false,
            clock_offset: stream(0).span(Span::ZERO, CLOCK_OFFSET_MAX),
            seeds: stream(1),
            delays: stream(2),
            last_event: Time::ZERO,
            files: Files::default(),
        }
    }

    fn due(&self) -> Option<Time> {
        self.process.as_ref().filter(|_| !self.is_paused)?.due()
    }
}

impl Instances {
    pub fn new(code: wasmi::Module, has_goroutines: bool, seed: u64, args: &[String]) -> Self {
        Self {
            code,
            has_goroutines,
            seed,
            args: [&["node".into()], args].concat(),
            now: Time::ZERO,
            nodes: BTreeMap::new(),
            events: VecDeque::new(),
            queued_bytes: 0,
        }
    }

    fn process(&mut self, id: NodeId) -> Option<&mut Process> {
        self.nodes.get_mut(&id)?.process.as_mut()
    }

    fn free_memory(&self) -> usize {
        let processes = self.nodes.values().filter_map(|node| node.process.as_ref());
        limits::CLUSTER_MEMORY_MAX.saturating_sub(processes.map(Process::memory).sum())
    }

    /// The node that runs next, unless an event has to be reported first.
    fn next_turn(&self, until: Time) -> Option<(Time, NodeId)> {
        let nodes = self.nodes.iter();
        let (at, id) = nodes
            .filter_map(|(id, node)| Some((node.due()?.max(self.now), *id)))
            .min()?;
        let is_first = self.events.front().is_none_or(|event| at < event.at);
        (at <= until && is_first && self.queued_bytes < QUEUED_BYTES_MAX).then_some((at, id))
    }

    fn emit(&mut self, id: NodeId, written: Time, kinds: Vec<EventKind>) {
        let Some(node) = self.nodes.get_mut(&id).filter(|_| !kinds.is_empty()) else {
            return;
        };
        let at = node
            .last_event
            .max(written + node.delays.span(DELAY_MIN, DELAY_MAX));
        node.last_event = at;
        for kind in kinds {
            self.queued_bytes += size(&kind);
            let position = self.events.partition_point(|event| event.at <= at);
            self.events.insert(position, Event::new(at, id, kind));
        }
    }

    /// Puts all of a node's remaining events ahead of everything else.
    fn report_at_once(&mut self, id: NodeId, kinds: Vec<EventKind>) {
        self.emit(id, self.now, kinds);
        for event in self.events.iter_mut().filter(|event| event.node == id) {
            event.at = self.now;
        }
        self.events.make_contiguous().sort_by_key(|event| event.at);
    }
}

fn size(kind: &EventKind) -> usize {
    match kind {
        EventKind::Stdout(bytes) | EventKind::Stderr(bytes) => bytes.len(),
        _ => 0,
    }
}

impl Cluster for Instances {
    fn is_deterministic(&self) -> bool {
        true
    }

    fn start(&mut self, id: NodeId, name: &str, now: Time) -> Result<(), Mistake> {
        self.now = self.now.max(now);
        let free_bytes = self.free_memory();
        let node = self
            .nodes
            .entry(id)
            .or_insert_with(|| Node::new(self.seed, id));
        let random = Stream::derive(node.seeds.range(0, u64::MAX), Purpose::Code, 0);
        let clock = Clock::new(now, node.clock_offset);
        let system = System::new(name, &self.args, clock, random, node.files.clone());
        node.process = Some(Process::new(&self.code, system, free_bytes)?);
        node.is_paused = false;
        Ok(())
    }

    fn kill(&mut self, id: NodeId) {
        if let Some(node) = self.nodes.get_mut(&id)
            && let Some(process) = node.process.take()
        {
            node.files = process.into_files();
        }
        self.events.retain(|event| event.node != id);
        self.queued_bytes = self.events.iter().map(|event| size(&event.kind)).sum();
    }

    fn pause(&mut self, id: NodeId) {
        self.nodes
            .entry(id)
            .and_modify(|node| node.is_paused = true);
    }

    fn resume(&mut self, id: NodeId, now: Time) {
        self.now = self.now.max(now);
        self.nodes
            .entry(id)
            .and_modify(|node| node.is_paused = false);
    }

    fn write(&mut self, id: NodeId, line: String, now: Time) {
        self.now = self.now.max(now);
        if let Some(process) = self.process(id)
            && let Err(mistake) = process.write(&line, now)
        {
            self.emit(id, now, vec![EventKind::Failed(mistake)]);
        }
    }

    fn next(&mut self, until: Time) -> Option<Event> {
        while let Some((at, id)) = self.next_turn(until) {
            self.now = at;
            let free_bytes = self.free_memory();
            let process = self.process(id)?;
            let kinds = process.run(at, free_bytes);
            let written = process.system().clock.now();
            if process.has_ended() {
                // Report the exit at once, since it ends the test. Otherwise each other node might
                // first spin for as long as this one did.
                self.report_at_once(id, kinds);
            } else {
                self.emit(id, written, kinds);
            }
        }
        let event = self.events.pop_front_if(|event| event.at <= until);
        self.now = self.now.max(event.as_ref().map_or(until, |event| event.at));
        event.inspect(|event| self.queued_bytes -= size(&event.kind))
    }

    fn diagnose(&mut self, id: NodeId) -> Option<Mistake> {
        let now = self.now;
        let free_bytes = self.free_memory();
        let node = self.nodes.get_mut(&id).filter(|node| !node.is_paused)?;
        let process = node.process.as_mut()?;
        let name = process.system().name.clone();
        if !process.system().stdin.is_empty() {
            return process
                .due()
                .is_none_or(|due| due > now)
                .then(|| mistakes::not_reading(&name));
        }
        // Skip the check for buffered output below. With goroutines, a reply after stdin closes may
        // come from one that was blocked.
        if self.has_goroutines && process.system().has_blocked {
            return Some(mistakes::blocked_goroutines(&name));
        }
        // Close stdin to reveal buffered output: most programs then exit, and flush as they do.
        process.close_stdin();
        let bytes = process
            .run(now, free_bytes)
            .into_iter()
            .find_map(|kind| match kind {
                EventKind::Stdout(bytes) => Some(bytes),
                _ => None,
            })?;
        let text = String::from_utf8_lossy(&bytes);
        let reply = text.lines().find(|line| line.contains("in_reply_to"))?;
        Some(mistakes::unflushed(&name).quoting(reply))
    }

    fn unread_lines(&mut self, id: NodeId) -> usize {
        self.process(id).map_or(0, |process| {
            let unread = process.system().stdin.iter();
            unread.filter(|byte| **byte == b'\n').count()
        })
    }

    fn caveat(&self) -> Option<String> {
        let mut processes = self.nodes.values().filter_map(|node| node.process.as_ref());
        let has_blocked = processes.any(|process| process.system().has_blocked);
        (self.has_goroutines && has_blocked).then(mistakes::blocked_timers)
    }
}
