//! `g-set` and `broadcast`: a read returns only values that were added, and a final read returns
//! all of them.

use faultline_runtime::code::Datum;
use faultline_sim::{Span, Time};

use super::{Index, Workload};
use crate::host::finding::{Finding, FindingKind};
use crate::host::highlights::Highlights;
use crate::host::history::{History, Request, final_reads, numbered};
use crate::host::message::{Body, int, items};
use crate::host::schema::Field;
use crate::host::settings::Settings;

/// The type of a request that adds to the set, and its field.
const fn addition(workload: Workload) -> (&'static str, &'static str) {
    match workload {
        Workload::Broadcast => ("broadcast", "message"),
        _ => ("add", "element"),
    }
}

/// The field of a read's response.
pub const fn elements(workload: Workload) -> Field {
    Field::list(match workload {
        Workload::Broadcast => "messages",
        _ => "value",
    })
}

pub fn add(workload: Workload, value: i64) -> Body {
    let (kind, field) = addition(workload);
    Body::new(kind, [(field, Datum::Int(value))])
}

/// The value that a request adds.
pub fn added(workload: Workload, request: &Body) -> Option<i64> {
    let (kind, field) = addition(workload);
    request.number(field).filter(|_| request.kind() == kind)
}

/// For each value, when it was first sent.
#[derive(Clone, Debug, Default)]
pub struct FirstSends(Index);

impl FirstSends {
    pub fn offer(&mut self, value: i64, at: Time) {
        let first = (at.as_nanos() as i64, 0);
        self.0.entry((value, 0)).or_insert(first);
    }

    pub fn check(&self, history: &History, index: usize, settings: &Settings) -> Option<Finding> {
        let read = &history[index];
        let end = read.end?.as_nanos() as i64;
        let was_sent = |value| self.0.get(&(value, 0)).is_some_and(|(at, _)| *at <= end);
        let mut values = items(read.result(elements(settings.workload).name)).iter();
        let value = values.find(|value| !int(value).is_some_and(was_sent))?;
        let was_rejected = history.iter().any(|request| {
            let addition = added(settings.workload, &request.body).map(Datum::Int);
            request.is_rejected() && addition.as_ref() == Some(value)
        });
        let reason = if was_rejected {
            "whose addition was rejected"
        } else {
            "which no client had added"
        };
        let node = settings.name(read.node);
        let text = format!("{node} returned {}, {reason}", settings.excerpt(value));
        Some(Finding {
            figure: int(value).unwrap_or(0),
            highlights: Highlights {
                keys: Vec::new(),
                values: vec![value.to_string()],
            },
            ..Finding::of(FindingKind::InventedValue, text, history, &[index])
        })
    }
}

/// The values of a successful read, in ascending order.
fn values_read(read: &Request, workload: Workload) -> Vec<i64> {
    let values = items(read.result(elements(workload).name));
    let mut values: Vec<i64> = values.iter().filter_map(int).collect();
    values.sort();
    values
}

/// For each value that a read returned before any acknowledgement, the first such read.
fn early_reads(history: &History, workload: Workload) -> Index {
    let nanos = |end: Option<Time>| end.map_or(i64::MAX, |end| end.as_nanos() as i64);
    let mut known = Index::new();
    for (index, request) in numbered(history) {
        if let Some(value) = added(workload, &request.body) {
            let acknowledged = request.end.filter(|_| request.is_ok());
            known.insert((value, 0), (nanos(acknowledged), index));
        }
    }
    let mut reads = Index::new();
    for (index, read) in numbered(history) {
        let first = (nanos(read.end), index);
        let values = items(read.result(elements(workload).name));
        for value in values.iter().filter_map(int) {
            if let Some(earliest) = known.get_mut(&(value, 0)).filter(|at| first.0 < at.0) {
                *earliest = first;
                reads.insert((value, 0), first);
            }
        }
    }
    reads
}

/// A value that a final read lacks, although a node had acknowledged it or a read had returned it.
pub fn missing(history: &History, settings: &Settings) -> Option<Finding> {
    let acknowledged = first_missing(history, settings, &|value, add, read| {
        (add.is_ok() && add.end <= Some(read.start))
            .then(|| format!("{} acknowledged {value}", settings.name(add.node)))
    });
    acknowledged.or_else(|| {
        let reads = early_reads(history, settings.workload);
        first_missing(history, settings, &|value, add, read| {
            let witness = &history[reads.get(&(value, 0))?.1];
            // Final reads run concurrently, so they may differ on a value that has only just
            // arrived. Require the value only if the read that returned it ended before this one
            // began, or if it has had half of the settling time to spread.
            let spread = add.received.map(|at| at + settings.settle.scaled(0.5));
            let is_due = |at: Option<Time>| at.is_some_and(|at| at <= read.start);
            (is_due(witness.end) || is_due(spread))
                .then(|| format!("a read at {} returned {value}", settings.name(witness.node)))
        })
    })
}

/// Given a value, the request that added it and a read, says why the read had to include the value,
/// if it did.
type Obligation<'a> = &'a dyn Fn(i64, &Request, &Request) -> Option<String>;

fn first_missing(
    history: &History,
    settings: &Settings,
    obligation: Obligation,
) -> Option<Finding> {
    final_reads(history).find_map(|(index, read)| {
        let values = values_read(read, settings.workload);
        numbered(history).find_map(|(add, request)| {
            let value = added(settings.workload, &request.body)?;
            values.binary_search(&value).err()?;
            let reason = obligation(value, request, read)?;
            let node = settings.name(read.node);
            let text = format!("{reason}, but {node} lacks it at the end");
            Some(Finding::of(
                FindingKind::MissingValue,
                text,
                history,
                &[add, index],
            ))
        })
    })
}

/// Measures how long values take to become stable, that is, to appear in every later read. Returns,
/// for each value known to be in the set, the time until the last read that missed it, and
/// separately the values that a final read missed. `transit` is the time that a client's messages
/// add to a request; without allowing for it, each latency would look that much shorter.
///
/// A value is known to be in the set once it is acknowledged. For an external program it is, as in
/// Jepsen, known from its first read if that is sooner.
pub fn stability(history: &History, settings: &Settings, transit: Span) -> (Vec<Span>, Vec<i64>) {
    let workload = settings.workload;
    let reads = if settings.is_external {
        early_reads(history, workload)
    } else {
        Index::new()
    };
    let known = history.iter().filter_map(|add| {
        let value = added(workload, &add.body)?;
        match reads.get(&(value, 0)) {
            Some((_, read)) => Some((value, history[*read].end?)),
            None => Some((value, add.end.filter(|_| add.is_ok())?)),
        }
    });
    let mut open: Vec<(i64, Time)> = known.collect();
    let mut latencies = Vec::new();
    let mut lost = Vec::new();
    let succeeded = history.iter().filter(|request| request.is_ok());
    for read in succeeded
        .rev()
        .filter(|request| request.body.kind() == "read")
    {
        let values = values_read(read, workload);
        let is_missed = |(value, _): &mut (i64, Time)| values.binary_search(value).is_err();
        for (value, known) in open.extract_if(.., is_missed) {
            if read.is_final {
                lost.push(value)
            } else {
                latencies.push((read.start + transit).since(known))
            }
        }
    }
    latencies.extend(open.iter().map(|_| Span::ZERO));
    latencies.sort();
    lost.sort();
    (latencies, lost)
}
