//! Caveats on a passing verdict: things that the test did not cover, and points on which Maelstrom
//! would object. They are part of the verdict's sentence, so every output has them.

use std::collections::{BTreeMap, BTreeSet};

use faultline_runtime::code::Datum;
use faultline_runtime::text::{counted, grouped, listed};
use faultline_sim::{NodeId, Span, Time};

use super::models::{Writers, contents};
use super::system::Stdio;
use super::verdict::is_enough;
use crate::host::finding::{Finding, FindingKind};
use crate::host::history::{History, Outcome, Request, numbered};
use crate::host::schema;
use crate::host::settings::Settings;
use crate::host::workload::{Workload, register};

/// More nodes than this are counted instead of named.
const NAMES_MAX: usize = 4;
/// Failures at the end of a test are an outage if they last this long, or a fifth of the test.
const OUTAGE_MIN: Span = Span::from_secs(5);
/// The fewest consecutive errors that count as an outage. Fewer may be chance, as among conflicting
/// transactions.
const ERRORS_MIN: usize = 8;

/// All the caveats as one clause, with the requests that show the first.
pub fn warning(system: &Stdio) -> Option<Finding> {
    let history = &system.judge.history[..];
    let settings = &*system.judge.settings;
    let with_evidence = [
        failed_final_reads(history, settings),
        malformed(history, settings),
    ];
    let text_only = [
        unsent(history, settings),
        unread_nodes(system),
        idle_after_restart(system),
        lasting_outage(system),
        short_lived_keys(system),
        own_writes(history, settings),
        unshared_writes(history, settings),
        conflicting_orders(history, settings),
    ];
    let text_only = text_only.into_iter().flatten().chain(objections(system));
    let text_only = text_only.map(|text| Finding::new("Caveat", text, &[], &[]));
    let all = with_evidence.into_iter().flatten().chain(text_only);
    all.reduce(|mut first, next| {
        first.text += &format!("; also, {}", next.text);
        first
    })
}

/// Lists the names of nodes, as in "n1 and n2" or "n1, n2, n3 and 5 others".
pub fn named(nodes: &[NodeId], settings: &Settings) -> String {
    let listed_count = if nodes.len() > NAMES_MAX {
        NAMES_MAX - 1
    } else {
        nodes.len()
    };
    let names = nodes[..listed_count].iter();
    let names = names.map(|node| settings.name(*node).to_string());
    let rest =
        (listed_count < nodes.len()).then(|| format!("{} others", nodes.len() - listed_count));
    listed(names.chain(rest), "and")
}

/// The nodes that were sent a final read, and answered none.
pub fn silent_nodes(history: &History, settings: &Settings) -> Vec<NodeId> {
    let finals: Vec<_> = history.iter().filter(|request| request.is_final).collect();
    let is_silent = |node: &NodeId| {
        let mut node_reads = finals.iter().filter(|request| request.node == *node);
        node_reads.clone().next().is_some() && !node_reads.any(|request| request.is_ok())
    };
    settings.servers().filter(is_silent).collect()
}

fn failed_final_reads(history: &History, settings: &Settings) -> Option<Finding> {
    let failed = || numbered(history).filter(|(_, request)| request.is_final && !request.is_ok());
    let (index, _) = failed().next()?;
    let nodes: BTreeSet<NodeId> = failed().map(|(_, request)| request.node).collect();
    let nodes: Vec<NodeId> = nodes.into_iter().collect();
    let text = match (nodes.len(), named(&nodes, settings)) {
        (1, name) => format!("the final read at {name} failed"),
        (_, names) => format!("the final reads at {names} failed"),
    };
    Some(Finding::of(
        FindingKind::Unavailable,
        text,
        history,
        &[index],
    ))
}

fn malformed(history: &History, settings: &Settings) -> Option<Finding> {
    let mut malformed =
        numbered(history).filter(|(_, request)| matches!(request.outcome, Outcome::Invalid(..)));
    let (first, _) = malformed.next()?;
    let mut finding = schema::invalid(history, first, settings)?;
    finding.text = match malformed.count() as u64 + 1 {
        1 => format!("one response was malformed: {}", finding.text),
        count => format!(
            "{} responses were malformed, such as one from {}: {}",
            grouped(count),
            settings.name(history[first].node),
            finding.text
        ),
    };
    Some(finding)
}

/// The types of request that a short test never got round to.
fn unsent(history: &History, settings: &Settings) -> Option<String> {
    let kinds: &[&str] = match settings.workload {
        _ if history.is_empty() => return Some("no request was sent".into()),
        Workload::GCounter | Workload::PnCounter => &["add"],
        Workload::LinKv => &["read", "write", "cas"],
        Workload::Kafka => &["send", "poll", "commit_offsets", "list_committed_offsets"],
        _ => &[],
    };
    let is_unsent = |kind: &&str| history.iter().all(|request| request.body.kind() != *kind);
    let unsent = listed(kinds.iter().copied().filter(is_unsent), "or");
    (!unsent.is_empty()).then(|| format!("no {unsent} request was sent"))
}

/// A caveat if some nodes were never read, which happens with fewer clients than nodes.
fn unread_nodes(system: &Stdio) -> Option<String> {
    let settings = &system.judge.settings;
    let unread = settings.servers().skip(system.params.clients() as usize);
    let unread: Vec<NodeId> = unread.collect();
    (!unread.is_empty()).then(|| format!("no client talked to {}", named(&unread, settings)))
}

fn idle_after_restart(system: &Stdio) -> Option<String> {
    let history = &system.judge.history;
    let has_served = |node: NodeId, since: Time| {
        let mut later = history
            .iter()
            .rev()
            .take_while(|request| request.start >= since);
        later.any(|request| request.node == node && request.is_ok())
    };
    let restarts = system.outages.restarts.iter();
    let idle = restarts.filter(|(node, at)| !has_served(**node, **at));
    let idle: Vec<NodeId> = idle.map(|(node, _)| *node).collect();
    let names = named(&idle, &system.judge.settings);
    (!idle.is_empty()).then(|| format!("{names} served no request after restarting"))
}

/// A caveat if the program stopped serving requests, at some nodes or of some type, since its state
/// then went unchecked.
fn lasting_outage(system: &Stdio) -> Option<String> {
    let history = &system.judge.history[..];
    let settings = &*system.judge.settings;
    let after = |time: Time| {
        if time == Time::ZERO {
            String::new()
        } else {
            format!(" after {:.1} s", (time.as_secs_f64() * 10.0).ceil() / 10.0)
        }
    };
    if let Some(since) = failing_since(system, |_| true) {
        return Some(format!("no request succeeded{}", after(since)));
    }
    let writes = |request: &Request| request.operations().any(|(function, ..)| function != "r");
    if let Some(since) = failing_since(system, writes) {
        return Some(format!(
            "no transaction that writes succeeded{}",
            after(since)
        ));
    }
    let kinds: BTreeSet<&str> = history.iter().map(|request| request.body.kind()).collect();
    for kind in kinds {
        if let Some(since) = failing_since(system, |request| request.body.kind() == kind) {
            return Some(format!("no {kind} request succeeded{}", after(since)));
        }
    }
    let silent = silent_nodes(history, settings);
    let failing = settings.servers().filter_map(|node| {
        let since = failing_since(system, |request| request.node == node)?;
        // Leave out nodes that restarted or were silent, because other caveats name them.
        let has_restarted = system.outages.restarts.get(&node) >= Some(&since);
        (!has_restarted && !silent.contains(&node)).then_some((node, since))
    });
    let (nodes, times): (Vec<NodeId>, Vec<Time>) = failing.unzip();
    let since = after(times.into_iter().max()?);
    Some(format!(
        "{} served no request{since}",
        named(&nodes, settings)
    ))
}

/// The time of the last success among the requests that match `predicate`, if the later ones all
/// failed for long enough to matter.
fn failing_since(system: &Stdio, predicate: impl Fn(&Request) -> bool) -> Option<Time> {
    let history = &system.judge.history[..];
    let settings = &*system.judge.settings;
    let matching = || history.iter().filter(|request| predicate(request));
    let failed: Vec<_> = matching()
        .rev()
        .take_while(|request| !request.is_ok())
        .collect();
    let first = failed.last()?;
    let (_, end) = system.workload?;
    let is_long = first.start + settings.lasts.scaled(0.2).min(OUTAGE_MIN) <= end;
    let has_timeout = failed
        .iter()
        .any(|request| matches!(request.outcome, Outcome::TimedOut));
    let ends = matching()
        .filter(|request| request.is_ok())
        .filter_map(|request| request.end);
    (is_long && (has_timeout || failed.len() >= ERRORS_MIN))
        .then(|| ends.max().unwrap_or(Time::ZERO))
}

/// A caveat if the clients moved on to fresh keys too soon to test an outage. `lin-kv` and the
/// transactional workloads have no final reads, so a write that a fault has lost is detected only
/// if its key is still in use. A failover can happen at either end of an outage, so both ends must
/// fall between some key's write and a later read of it.
fn short_lived_keys(system: &Stdio) -> Option<String> {
    let workload = system.params.workload;
    let outages = &system.outages;
    let outages: Vec<_> = outages.stops.iter().chain(&outages.partitions).collect();
    if outages.is_empty() || workload != Workload::LinKv && !workload.is_transactional() {
        return None;
    }
    // For each key, its first acknowledged write and its last answered read.
    let mut lifetimes = BTreeMap::<i64, (Time, Time)>::new();
    for request in system
        .judge
        .history
        .iter()
        .filter(|request| request.is_ok())
    {
        let register = request.body.number("key");
        let register = register.map(|key| (request.body.kind(), key));
        let operations = request
            .operations()
            .map(|(function, key, _)| (function, key));
        for (function, key) in operations.chain(register) {
            let (written, read) = lifetimes.entry(key).or_insert((Time::MAX, Time::ZERO));
            match function {
                "r" | "read" | "cas" => *read = request.start,
                _ => *written = request.end.map_or(*written, |end| end.min(*written)),
            }
        }
    }
    let is_spanned = |at: Time| {
        lifetimes
            .values()
            .any(|lifetime| lifetime.0 <= at && at <= lifetime.1)
    };
    let mut outages = outages.into_iter();
    (!outages.any(|(from, until)| is_spanned(*from) && is_spanned(*until))).then(|| {
        "no key was written before an outage and read after it, so lost writes would go unnoticed"
            .into()
    })
}

/// Reports transactions that miss their own writes, which Elle's models allow below read atomic.
fn own_writes(history: &History, settings: &Settings) -> Option<String> {
    let misses_own_write = |request: &Request| {
        let mut written = BTreeMap::new();
        request.operations().any(|(function, key, value)| {
            if function != "r" {
                written.insert(key, value);
            }
            let own_write = written.get(&key);
            own_write.is_some_and(|own_write| !contents(value).contains(own_write))
        })
    };
    let count = history
        .iter()
        .filter(|request| request.is_ok() && misses_own_write(request));
    let count = count.count() as u64;
    let model = settings.promise;
    let subject = counted(
        count,
        "transaction did not read its own write",
        "transactions did not read their own writes",
    );
    (count > 0).then(|| format!("{subject}, which {model} allows"))
}

/// A caveat if no transaction saw another node's writes. The weaker models are met by nodes that
/// never replicate, and even by ones that store nothing.
fn unshared_writes(history: &History, settings: &Settings) -> Option<String> {
    if !settings.workload.is_transactional() {
        return None;
    }
    let writers = Writers::new(history);
    let mut is_stored = false;
    for (reader, request) in numbered(history).filter(|(_, request)| request.is_ok()) {
        for (_, key, found) in request.operations() {
            let values = contents(found).iter();
            for writer in values.filter_map(|value| writers.of(key, value)) {
                if history[writer].node != request.node {
                    return None;
                }
                is_stored |= writer != reader;
            }
        }
    }
    if !is_stored {
        Some("no transaction read another's write".into())
    } else if settings.nodes == 1 {
        None
    } else {
        Some("no transaction read a write that was made at another node".into())
    }
}

/// Reports reads that disagree on a list's order. Only read uncommitted passes with these.
fn conflicting_orders(history: &History, settings: &Settings) -> Option<String> {
    if settings.workload != Workload::TxnListAppend {
        return None;
    }
    let mut longest = BTreeMap::<i64, &[Datum]>::new();
    let committed = history.iter().filter(|request| request.is_ok());
    let operations = committed.flat_map(|request| request.operations());
    for (_, key, found) in operations.filter(|(function, ..)| *function == "r") {
        let known = longest.entry(key).or_default();
        let found = contents(found);
        if found.starts_with(known) {
            *known = found;
        } else if !known.starts_with(found) {
            return Some(format!(
                "reads of k{key} disagree about its order, which read committed forbids"
            ));
        }
    }
    None
}

/// The points on which this checker is deliberately more tolerant than Maelstrom.
fn objections(system: &Stdio) -> Vec<String> {
    let history = &system.judge.history[..];
    let settings = &*system.judge.settings;
    let mut objections = Vec::new();
    if settings.workload == Workload::LinKv {
        let succeeded = history
            .iter()
            .filter(|request| register::has_succeeded(request));
        let succeeded = succeeded.count();
        if !is_enough(succeeded as u64, system) {
            let percent = 100 * succeeded / history.len();
            objections.push(format!(
                "Maelstrom would find the availability too low ({percent}%), because it counts \
                 errors 20 and 22 as failures"
            ));
        }
        if !system.params.clients().is_multiple_of(2 * settings.nodes) {
            objections.push("Maelstrom would need --concurrency to be a multiple of 2n".into());
        }
    }
    let ids = || history.iter().filter_map(|request| request.result("id"));
    let is_text = |id: &Datum| matches!(id, Datum::Text(_));
    let is_number = |id: &Datum| matches!(id, Datum::Int(_) | Datum::Float(_));
    if ids().any(|id| matches!(id, Datum::Dict(_))) || ids().any(is_text) && ids().any(is_number) {
        objections.push(
            "Maelstrom would say unknown, because it cannot sort IDs that are objects or of mixed \
             types"
                .into(),
        );
    }
    objections.extend(system.setup.straggler.map(|node| {
        let node = settings.name(node);
        format!("Maelstrom would have stopped when {node} took over 5 s to answer topology")
    }));
    objections
}
