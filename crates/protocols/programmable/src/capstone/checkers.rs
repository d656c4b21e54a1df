//! The checkers that test suites can apply to a quorum store.

mod history;

use faultline_runtime::Lab;
use faultline_runtime::checker::{Call, Checker, Violation};
use faultline_runtime::text::{excerpt, listed};
use faultline_sim::{NodeId, Time};

use super::judge::QUORUM;
use super::process::{CLIENT, MACHINES, name};
use history::{Operation, Outcome, Request, RequestKind, operations};

/// The checkers that test suites can name.
pub const CHECKERS: &[Checker] = &[
    Checker {
        name: "write-quorum",
        help: "A write returns True only if two replicas have stored it.",
        check: write_quorum,
    },
    Checker {
        name: "read-quorum",
        help: "A read returns a value only if two replicas have replied.",
        check: read_quorum,
    },
    Checker {
        name: "fresh-reads",
        help: "A read returns the value of the last successful write, or of a write that failed.",
        check: fresh_reads,
    },
    Checker {
        name: "lasting-writes",
        help: "A value that was read before a successful write is never read after it.",
        check: lasting_writes,
    },
    Checker {
        name: "available",
        help: "While two replicas respond, every operation succeeds within `value` seconds.",
        check: available,
    },
    Checker {
        name: "read-repair",
        help: "A read writes the newest record back to each replica that lacks it.",
        check: read_repair,
    },
];

fn write_quorum(lab: &Lab, _: f64) -> Result<(), Violation> {
    let operations = operations(lab)?;
    for write in operations
        .iter()
        .filter(|write| write.outcome == Outcome::Stored)
    {
        let has_stored = |replica: &NodeId| {
            let mut requests = write.requests.iter();
            requests.any(|request| request.replica == *replica && request.was_stored)
        };
        let holders: Vec<_> = MACHINES.into_iter().filter(has_stored).collect();
        if holders.len() < QUORUM {
            let message = format!(
                "{} returned True, but {} had stored it. {}",
                describe_call(write),
                too_few(&holders),
                describe_missing_replicas(write, RequestKind::Put)
            );
            return Err(violation(lab, write, &message, write.requests.last()));
        }
    }
    Ok(())
}

fn read_quorum(lab: &Lab, _: f64) -> Result<(), Violation> {
    for read in &operations(lab)? {
        let replied: Vec<_> = read.replies().iter().map(|reply| reply.replica).collect();
        if let Outcome::Found(value) = &read.outcome
            && replied.len() < QUORUM
        {
            let message = format!(
                "{} returned {}, but {} had replied, so another may hold a newer value. {}",
                describe_call(read),
                excerpt(value),
                too_few(&replied),
                describe_missing_replicas(read, RequestKind::Get)
            );
            return Err(violation(lab, read, &message, read.requests.last()));
        }
    }
    Ok(())
}

fn fresh_reads(lab: &Lab, _: f64) -> Result<(), Violation> {
    let operations = operations(lab)?;
    for (index, read) in operations.iter().enumerate() {
        let earlier = &operations[..index];
        let latest = last_stored(earlier, &read.key);
        let returned = match &read.outcome {
            Outcome::Found(value) => {
                // A failed write may have reached a replica, so it can take effect at any time.
                let failed = earlier
                    .iter()
                    .filter(|write| write.outcome == Outcome::NotStored);
                let mut allowed = failed.chain(latest);
                if allowed
                    .any(|write| write.key == read.key && write.writes.as_ref() == Some(value))
                {
                    continue;
                }
                excerpt(value)
            }
            // Without a quorum, None means that the read has failed.
            Outcome::Nothing
                if latest.is_some()
                    && read.replies().len() >= QUORUM
                    && read.responsive.len() >= QUORUM =>
            {
                "None".to_owned()
            }
            _ => continue,
        };
        let expected = match latest.and_then(|write| Some((write.writes.as_ref()?, write.ended))) {
            Some((value, at)) => format!("{value} had been written at {}", seconds(at)),
            None => "that key had never been written".to_owned(),
        };
        let call = describe_call(read);
        let replies = describe_replies(read);
        let message = format!("{call} returned {returned}, but {expected}. {replies}");
        let message = message + restart_note(lab, read);
        return Err(violation(lab, read, &message, None));
    }
    Ok(())
}

/// Checks that a successful write is not undone. A failed write may take effect late, but only
/// once.
fn lasting_writes(lab: &Lab, _: f64) -> Result<(), Violation> {
    let operations = operations(lab)?;
    for (index, read) in operations.iter().enumerate() {
        let (Outcome::Found(value), Some(write)) =
            (&read.outcome, last_stored(&operations[..index], &read.key))
        else {
            continue;
        };
        let mut before = operations
            .iter()
            .take_while(|other| other.ended <= write.began);
        let seen = before.find(|other| other.key == read.key && other.outcome == read.outcome);
        if let (Some(seen), Some(written)) = (seen, &write.writes)
            && written != value
        {
            let message = format!(
                "{} returned {}, which had been read at {} and then overwritten with {written} at \
                 {}. {}",
                describe_call(read),
                excerpt(value),
                seconds(seen.ended),
                seconds(write.ended),
                describe_replies(read)
            );
            return Err(violation(lab, read, &message, None));
        }
    }
    Ok(())
}

fn available(lab: &Lab, limit_s: f64) -> Result<(), Violation> {
    let operations = operations(lab)?;
    if operations.is_empty() {
        return Err(Violation::new(
            "The client made no requests. End your program with survive(write_quorum, read_quorum).",
        ));
    }
    for (index, operation) in operations.iter().enumerate() {
        if operation.responsive.len() < QUORUM {
            continue;
        }
        let took = operation.ended.since(operation.began).as_secs_f64();
        let (failure, details) = match &operation.outcome {
            _ if took > limit_s => (
                format!("was still running after {took:.1} s"),
                String::new(),
            ),
            Outcome::NotStored => (
                "returned False".into(),
                describe_missing_replicas(operation, RequestKind::Put),
            ),
            // `None` for a written key counts as a failure only if the read got too few replies.
            // After a quorum of replies it is a wrong result, which `fresh_reads` reports.
            Outcome::Nothing
                if operation.replies().len() < QUORUM
                    && last_stored(&operations[..index], &operation.key).is_some() =>
            {
                (
                    "returned None".into(),
                    describe_missing_replicas(operation, RequestKind::Get),
                )
            }
            _ => continue,
        };
        let call = describe_call(operation);
        let responsive = names(&operation.responsive);
        let message = format!("{call} {failure}, although {responsive} were responding. {details}");
        return Err(violation(
            lab,
            operation,
            &message,
            operation.requests.last(),
        ));
    }
    Ok(())
}

fn read_repair(lab: &Lab, _: f64) -> Result<(), Violation> {
    let operations = operations(lab)?;
    let is_answered = |operation: &&Operation| matches!(operation.outcome, Outcome::Found(_));
    for read in operations.iter().filter(is_answered) {
        let replies = read.replies();
        let records: Vec<_> = replies
            .iter()
            .filter_map(|reply| reply.record.as_ref())
            .collect();
        let Some(&newest) = records.iter().max_by_key(|record| record.version) else {
            continue;
        };
        let is_newest = |request: &Request| {
            let record = request.record.as_ref();
            record
                .is_some_and(|record| record.version == newest.version && records.contains(&record))
        };
        let is_behind =
            |request: &&Request| !is_newest(request) && read.responsive.contains(&request.replica);
        for behind in replies.iter().copied().filter(is_behind) {
            let is_repair = |request: &&Request| {
                request.kind == RequestKind::Put && request.replica == behind.replica
            };
            let mut repairs = read.requests.iter().filter(is_repair);
            if repairs.clone().any(is_newest) {
                continue;
            }
            let repair = repairs.next_back();
            let action = match repair.and_then(|request| request.record.as_ref()) {
                Some(record) => format!("wrote back {record} instead of {newest}"),
                None => format!("did not write {newest} back to it"),
            };
            let message = format!(
                "{} found that {}, but {action}.",
                describe_call(read),
                describe_record(behind)
            );
            return Err(violation(lab, read, &message, repair.or(Some(behind))));
        }
        // A replica that was asked but did not reply needs no repair.
        let is_reached = |replica: &NodeId| {
            let mut requests = read.requests.iter();
            requests.any(|request| request.replica == *replica && request.kind != RequestKind::Ping)
        };
        if let Some(skipped) = read.responsive.iter().find(|replica| !is_reached(replica)) {
            let message = format!(
                "{} never asked {}, so it could not have repaired that replica.",
                describe_call(read),
                name(*skipped)
            );
            return Err(violation(lab, read, &message, replies.last().copied()));
        }
    }
    Ok(())
}

/// The last of these operations that wrote the key successfully.
fn last_stored<'a>(operations: &'a [Operation], key: &str) -> Option<&'a Operation> {
    let mut all = operations.iter();
    all.rfind(|write| write.key == key && write.outcome == Outcome::Stored)
}

fn violation(
    lab: &Lab,
    operation: &Operation,
    message: &str,
    request: Option<&Request>,
) -> Violation {
    let line = request.and_then(|request| request.line(lab));
    let call = Call {
        at: operation.ended,
        node: CLIENT,
        message: request
            .or(operation.requests.last())
            .map(|request| request.id),
    };
    Violation::new(message.trim_end())
        .in_call(call)
        .on_line(line)
}

/// The start of a sentence about an operation, such as "At 3.2 s, the read of test_key_1".
fn describe_call(operation: &Operation) -> String {
    let at = seconds(operation.ended);
    let key = &operation.key;
    match &operation.writes {
        Some(value) => format!("At {at}, the write of {key} = {value}"),
        None => format!("At {at}, the read of {key}"),
    }
}

/// Describes which replicas were sent no request, did not respond, or rejected a put.
fn describe_missing_replicas(operation: &Operation, kind: RequestKind) -> String {
    let mut skipped = Vec::new();
    let mut silent = Vec::new();
    let mut rejecting = Vec::new();
    for replica in MACHINES {
        let mut requests = operation.requests.iter();
        match requests.rfind(|request| request.replica == replica && request.kind == kind) {
            None => skipped.push(replica),
            Some(request) if !request.was_answered => silent.push(replica),
            Some(request) if kind == RequestKind::Put && !request.was_stored => {
                rejecting.push(replica)
            }
            Some(_) => {}
        }
    }
    let sentences = [
        (silent, "", " did not respond."),
        (rejecting, "", " rejected the version as too low."),
        (skipped, "Your code sent nothing to ", "."),
    ];
    let sentences = sentences
        .into_iter()
        .filter(|(replicas, ..)| !replicas.is_empty());
    let sentences =
        sentences.map(|(replicas, start, end)| format!("{start}{}{end}", names(&replicas)));
    sentences.collect::<Vec<_>>().join(" ")
}

/// Describes the record that each replica returned to a read.
fn describe_replies(read: &Operation) -> String {
    match &read.replies()[..] {
        [] => "No replica had replied.".to_owned(),
        replies => format!(
            "{}.",
            listed(replies.iter().copied().map(describe_record), "and")
        ),
    }
}

fn describe_record(reply: &Request) -> String {
    match &reply.record {
        Some(record) => format!("{} had {record}", name(reply.replica)),
        None => format!("{} had no value", name(reply.replica)),
    }
}

fn restart_note(lab: &Lab, read: &Operation) -> &'static str {
    let mut commands = lab.commands().into_iter();
    if commands.any(|command| command.text == super::RESTART_CLIENT && command.at <= read.began) {
        " The client had restarted, and lost its variables."
    } else {
        ""
    }
}

fn too_few(replicas: &[NodeId]) -> String {
    match replicas {
        [] => "no replica".to_owned(),
        some => format!("only {}", names(some)),
    }
}

fn names(replicas: &[NodeId]) -> String {
    listed(replicas.iter().map(|replica| name(*replica)), "and")
}

fn seconds(time: Time) -> String {
    format!("{:.1} s", time.as_secs_f64())
}
