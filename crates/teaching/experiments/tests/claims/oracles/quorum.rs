//! The fate of every read and write, from the requests that a client sends and the replies that it
//! receives.

use std::collections::{BTreeMap, BTreeSet};

use faultline_sim::{Span, Time};
use faultline_systems::LogEntry;

use super::Facts;
use super::cluster::{Cluster, events};
use crate::trace::{Trace, field, node, peer};

const CLIENTS: [&str; 3] = ["client", "Alice", "Bob"];

/// A version and its value.
type Versioned = (u32, String);

fn versioned(entry: &LogEntry) -> Versioned {
    (field(entry, "version"), field(entry, "value"))
}

#[derive(Default)]
struct Request<'a> {
    started: Time,
    /// None for a read.
    written: Option<Versioned>,
    /// Whether it is the read with which a client that has lost its counter begins a write.
    precedes_write: bool,
    replies: BTreeMap<&'a str, Versioned>,
    /// The value that a read has chosen, and the replicas known to hold it.
    chosen: Option<(Versioned, BTreeSet<&'a str>)>,
    /// When it was decided, and its value if it succeeded.
    outcome: Option<(Time, Option<Versioned>)>,
}

impl<'a> Request<'a> {
    fn on_reply(&mut self, reply: &'a LogEntry, trace: &Trace) {
        let [n, r, w] = ["n", "r", "w"].map(|name| trace.values.int(name) as usize);
        let from = peer(reply);
        let answer = if let Some(written) = &self.written {
            self.replies.insert(from, Versioned::default());
            (self.replies.len() >= w).then(|| written.clone())
        } else {
            match (&mut self.chosen, &*reply.label) {
                (Some((_, holders)), "WriteReply") => _ = holders.insert(from),
                (None, _) => _ = self.replies.entry(from).or_insert_with(|| versioned(reply)),
                _ => {}
            }
            if self.chosen.is_none() && self.replies.len() == r {
                let newest = self.replies.values().max().unwrap();
                let holders = self.replies.iter().filter(|(_, held)| *held == newest);
                self.chosen = Some((newest.clone(), holders.map(|(name, _)| *name).collect()));
            }
            let is_written_back = trace.values.bool("write_back");
            let chosen = self.chosen.as_ref();
            let safe = chosen.filter(|(_, holders)| !is_written_back || holders.len() >= w);
            safe.map(|(value, _)| value.clone())
        };
        // A quorum larger than the cluster is given up once every replica has replied.
        let is_hopeless = self.chosen.is_none() && self.replies.len() == n;
        self.outcome = (answer.is_some() || is_hopeless).then_some((reply.at, answer));
    }

    fn answer_by(&self, time: Time) -> Option<&Versioned> {
        let (at, answer) = self.outcome.as_ref()?;
        answer.as_ref().filter(|_| *at <= time)
    }
}

/// Every request, by client and number.
fn requests(trace: &Trace) -> BTreeMap<(&str, u32), Request<'_>> {
    let mut requests: BTreeMap<(&str, u32), Request> = BTreeMap::new();
    let is_roaming = trace.values.choice("scenario") == "roaming";
    // A restarted client ignores the replies to its earlier requests.
    let mut open = BTreeSet::new();
    let (mut has_counter, mut writes_next) = (true, true);
    for event in events(trace).filter(|event| CLIENTS.contains(&node(&event[0]))) {
        let (first, client) = (&event[0], node(&event[0]));
        let mut write_began = None;
        match (first.kind, &*first.label) {
            ("restarted", text) => {
                open.retain(|(owner, _)| *owner != client);
                has_counter &= client == "Bob" || !text.ends_with("--empty");
                writes_next = true;
            }
            ("delivered", "ReadReply" | "WriteReply") | ("timer_fired", "Timeout") => {
                let id = (client, field(first, "request"));
                if let Some(request) = requests.get_mut(&id).filter(|_| open.contains(&id)) {
                    match first.kind {
                        "delivered" => request.on_reply(first, trace),
                        _ => request.outcome = Some((first.at, None)),
                    }
                    if let Some((_, answer)) = &request.outcome {
                        open.remove(&id);
                        let goes_on = request.precedes_write && answer.is_some();
                        write_began = goes_on.then_some(request.started);
                    }
                }
            }
            _ => {}
        }
        let is_request =
            |entry: &&LogEntry| entry.kind == "sent" && ["Read", "Write"].contains(&&*entry.label);
        for sent in event.iter().filter(is_request) {
            let id = (client, field(sent, "request"));
            if requests.contains_key(&id) {
                continue;
            }
            let is_read = &*sent.label == "Read";
            let is_for_write = match first.kind {
                _ if !is_read => true,
                "command" => &*first.label == "Write",
                _ if is_roaming => &*first.label == "Next",
                _ => {
                    writes_next = !writes_next;
                    !writes_next
                }
            };
            let request = Request {
                started: write_began.unwrap_or(sent.at),
                written: (!is_read).then(|| versioned(sent)),
                precedes_write: is_read && is_for_write && !has_counter,
                ..Request::default()
            };
            requests.insert(id, request);
            open.insert(id);
        }
    }
    requests
}

/// Adds the figures of the requests, and returns the fresh, the stale and the failed reads.
fn add_requests(trace: &Trace, facts: &mut Facts) -> [usize; 3] {
    let requests = requests(trace);
    let (reads, writes): (Vec<_>, Vec<_>) = requests
        .values()
        .partition(|request| request.written.is_none());
    let has_failed = |request: &&&Request| matches!(request.outcome, Some((_, None)));
    let unwritten = reads
        .iter()
        .filter(has_failed)
        .filter(|read| read.precedes_write)
        .count();
    let mut counts = Vec::new();
    for (kind, requests, more_failed) in [("read", &reads, 0), ("write", &writes, unwritten)] {
        let latency = |request: &&Request| match request.outcome {
            Some((at, Some(_))) => Some(at.since(request.started).as_millis_f64()),
            _ => None,
        };
        let latencies: Vec<f64> = requests.iter().filter_map(latency).collect();
        let (ok, failed) = (
            latencies.len(),
            requests.iter().filter(has_failed).count() + more_failed,
        );
        let is_overdue = |request: &&&Request| {
            request.outcome.is_none() && trace.end.since(request.started) > Span::from_millis(500)
        };
        let unanswered = requests.iter().filter(is_overdue).count();
        facts.add(&format!("{kind}s"), ok + failed);
        facts.add(&format!("{kind}s_ok"), ok);
        facts.add(&format!("{kind}s_failed"), failed);
        facts.add(&format!("{kind}s_unanswered"), unanswered);
        facts.add(
            &format!("{kind}_ms"),
            latencies.iter().sum::<f64>() / ok.max(1) as f64,
        );
        counts.push((ok, failed, unanswered));
    }

    let (mut missed, mut back) = (0, 0);
    for read in &reads {
        let Some(answer) = read.answer_by(Time::MAX) else {
            continue;
        };
        let acknowledged = || {
            writes
                .iter()
                .filter(|write| write.answer_by(read.started).is_some())
        };
        // A write is superseded by any that began after it had been acknowledged.
        let is_current = |write: &&&Request| {
            !acknowledged().any(|later| write.answer_by(later.started).is_some())
        };
        let highest = acknowledged()
            .filter_map(|write| write.written.as_ref())
            .max();
        let last = acknowledged()
            .filter(is_current)
            .filter_map(|write| write.written.as_ref())
            .max();
        let seen = reads
            .iter()
            .filter_map(|earlier| earlier.answer_by(read.started));
        if answer.0 == 0 || Some(answer) != last && Some(answer) <= highest {
            missed += 1;
        } else if seen.map(|(version, _)| *version).max() > Some(answer.0) {
            back += 1;
        }
    }
    let [
        (ok, failed, reads_waiting),
        (_, writes_failed, writes_waiting),
    ] = counts[..]
    else {
        unreachable!("there are reads and writes");
    };
    let bad = failed + missed + back;
    facts.add("stale_reads", missed);
    facts.add("reads_back", back);
    facts.add("reads_stale", missed + back);
    facts.add("reads_stale_or_failed", bad);
    let is_roaming = trace.values.choice("scenario") == "roaming";
    let headline = match (bad, writes_failed) {
        (1.., _) => Some("reads_stale_or_failed"),
        (0, 1..) if is_roaming => Some("writes_failed"),
        (0, 0) if is_roaming && reads_waiting + writes_waiting > 0 => Some("unanswered"),
        (0, 0) if ok > 0 => Some("reads_stale_or_failed"),
        _ => None,
    };
    facts.add("unanswered", reads_waiting + writes_waiting);
    facts.headline = headline.map(str::to_owned);
    [ok - missed - back, missed + back, failed]
}

pub fn add(trace: &Trace, facts: &mut Facts) {
    let reads = add_requests(trace, facts);
    let lines = ["Fresh", "Stale", "Failed"].into_iter().zip(reads);
    let drawn = lines.filter(|(_, count)| *count > 0);
    facts.last_points = drawn
        .map(|(label, count)| (label.to_owned(), count as f64))
        .collect();

    let n = trace.values.int("n") as usize;
    let mut cluster = Cluster::default();
    let (mut reachable_min, mut down_ms, mut previous) = (n, 0.0, Time::ZERO);
    let down = |cluster: &Cluster| {
        cluster
            .down
            .iter()
            .filter(|name| !CLIENTS.contains(name))
            .count() as f64
    };
    for instant in trace.entries.chunk_by(|entry, next| entry.at == next.at) {
        down_ms += down(&cluster) * instant[0].at.since(previous).as_millis_f64();
        previous = instant[0].at;
        instant.iter().for_each(|entry| cluster.follow(entry));
        let (clients, replicas): (Vec<&str>, Vec<&str>) = cluster
            .names
            .iter()
            .partition(|name| CLIENTS.contains(name));
        for client in clients.iter().filter(|client| cluster.is_running(client)) {
            let reachable = replicas
                .iter()
                .filter(|replica| cluster.reaches(client, replica));
            reachable_min = reachable_min.min(reachable.count());
        }
    }
    down_ms += down(&cluster) * trace.end.since(previous).as_millis_f64();
    let whole_ms = n as f64 * trace.end.since(Time::ZERO).as_millis_f64();
    facts.add("down_percent", 100.0 * down_ms / whole_ms);
    facts.add("reachable_min", reachable_min);
    facts.add(
        "client_stopped",
        CLIENTS.iter().any(|client| !cluster.is_running(client)),
    );
    let repairs = trace
        .of_kind("sent")
        .filter(|sent| &*sent.label == "Repair");
    facts.add("repairs", repairs.count());
    let is_handed_off = |event: &&[LogEntry]| {
        &*event[0].label == "HintReply" && event.iter().any(|entry| entry.kind == "disk_written")
    };
    facts.add(
        "hints_delivered",
        events(trace).filter(is_handed_off).count(),
    );
}
