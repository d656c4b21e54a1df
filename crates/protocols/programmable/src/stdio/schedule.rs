//! The phases of a test. As in Jepsen, each request goes to whichever client is free, so a stuck
//! node does not slow the others' share.

use faultline_runtime::Scene;
use faultline_runtime::code::Datum;
use faultline_sim::{NodeId, Span, Time};

use super::profile::{FINAL_READ, GIVE_UP};
use super::system::Stdio;
use super::{setup, verdict};
use crate::host::client::Client;
use crate::host::finding::Verdict;
use crate::host::message::Body;
use crate::host::process::Node;
use crate::host::workload::Workload;

/// How long and how often the final reads of `kafka` keep polling for acknowledged messages that no
/// poll has returned.
const POLLING_DURATION: Span = Span::from_secs(10);
const POLL_EVERY: Span = Span::from_millis(500);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    Starting,
    Sending {
        next: Time,
        end: Time,
    },
    /// The last requests are still open.
    Draining,
    Recovering {
        until: Time,
        round: u32,
    },
    Reading {
        round: u32,
    },
    Over,
}

pub const fn has_final_reads(workload: Workload) -> bool {
    workload.has_final_reads() && !workload.is_transactional()
}

/// The workload's clients that are running.
fn clients(run: &Scene<Stdio>) -> impl Iterator<Item = (NodeId, &Client<Stdio>)> {
    let end = setup::sender(run.config()).0;
    let ids = (end - run.system.params.clients()..end).map(NodeId);
    ids.filter_map(|id| match run.node(id) {
        Node::Client(client) if run.is_up(id) => Some((id, client)),
        _ => None,
    })
}

fn free_clients(run: &Scene<Stdio>) -> impl Iterator<Item = (NodeId, &Client<Stdio>)> {
    clients(run)
        .filter(|(_, client)| !client.is_waiting() && !run.system.setup.is_pending(client.server))
}

/// The clients of a node that has restarted stop waiting, as if their connections had been reset.
/// Otherwise a short test could end before their timeouts did, with nothing asked of the node.
pub fn reconnect(run: &mut Scene<Stdio>, node: NodeId) {
    let waiting = clients(run).filter(|(_, client)| client.server == node && client.is_waiting());
    let waiting: Vec<NodeId> = waiting.map(|(id, _)| id).collect();
    for id in waiting {
        run.world.command(id, Body::new(GIVE_UP, []));
    }
}

/// When [`advance`] has something to do.
pub fn due(run: &Scene<Stdio>) -> Option<Time> {
    let deadline = run.system.setup.next_deadline(run).map(|(at, ..)| at);
    let step = match run.system.phase {
        Phase::Over => return None,
        Phase::Sending { next, end } if free_clients(run).next().is_some() => Some(next.min(end)),
        Phase::Sending { end, .. } => Some(end),
        _ if deadline.is_some() => None,
        Phase::Recovering { until, .. } => Some(until),
        _ => clients(run)
            .all(|(_, client)| !client.is_waiting())
            .then_some(run.now()),
    };
    let times = [step, deadline, run.system.setup.next_release()];
    Some(times.into_iter().flatten().min()?.max(run.now()))
}

pub fn advance(run: &mut Scene<Stdio>) {
    let now = run.now();
    let settings = run.config().clone();
    if run.system.setup.next_release().is_some_and(|at| at <= now) {
        return run.system.setup.release_overdue(&mut run.world);
    }
    if let Some((deadline, node, request)) = run.system.setup.next_deadline(run)
        && deadline <= now
    {
        run.system.silent = Some((node, request));
        return run
            .system
            .end(Verdict::Undecided("A node did not finish starting.".into()));
    }
    run.system.phase = match run.system.phase {
        Phase::Starting => {
            let next = now + stagger(run);
            let end = now + settings.lasts;
            run.system.workload = Some((now, end));
            run.system.final_reads =
                has_final_reads(settings.workload).then_some(end + settings.settle);
            Phase::Sending { next, end }
        }
        Phase::Sending { end, .. } if now < end => {
            send_request(run);
            let next = now + stagger(run);
            Phase::Sending { next, end }
        }
        Phase::Sending { .. } => Phase::Draining,
        Phase::Draining if has_final_reads(settings.workload) => {
            let until = now + settings.settle;
            run.system.final_reads = Some(until);
            Phase::Recovering { until, round: 0 }
        }
        Phase::Recovering { round, .. } => {
            send_final_reads(run, round);
            Phase::Reading { round }
        }
        Phase::Reading { round } if polls_again(run, round) => Phase::Recovering {
            until: now + POLL_EVERY,
            round: round + 1,
        },
        Phase::Draining | Phase::Reading { .. } | Phase::Over => {
            run.system.judge.check::<Stdio>(&run.world);
            return run.system.end(verdict::conclude(&run.system));
        }
    };
}

/// The time until the next request: uniform, up to twice the mean.
fn stagger(run: &mut Scene<Stdio>) -> Span {
    let seconds = 2.0 * (1.0 - run.system.random.unit()) / run.system.params.rate;
    Span::from_secs(1).scaled(seconds.min(2.0 * run.config().lasts.as_secs_f64()))
}

fn send_request(run: &mut Scene<Stdio>) {
    // Draw among all clients, not only the free ones, so that a fault reassigns only the requests
    // of the clients that it blocks.
    let chosen = run
        .system
        .random
        .index(run.system.params.clients() as usize);
    let chosen_client = free_clients(run).find(|(_, client)| client.number as usize == chosen);
    let other = || free_clients(run).nth(chosen.checked_rem(free_clients(run).count())?);
    let id = chosen_client.or_else(other).map(|(id, _)| id);
    if let Some(id) = id
        && let Node::Client(client) = run.world.node(id)
    {
        let request = run.system.generator.request(client, &run.system.params);
        run.world.command(id, request);
    }
}

fn send_final_reads(run: &mut Scene<Stdio>, round: u32) {
    let mut clients: Vec<_> = free_clients(run).map(|(id, _)| id).collect();
    if run.config().workload != Workload::Kafka {
        for id in clients {
            run.world.command(id, Body::new(FINAL_READ, []));
        }
        return;
    }
    let logs = verdict::unread_logs(&run.system.judge.history);
    clients.truncate(run.config().nodes as usize);
    for (number, id) in clients.iter().enumerate() {
        // In the first round the logs are divided among the clients. In later rounds every client
        // polls all the logs that still have unseen messages.
        let keys: Vec<_> = match round {
            0 => logs
                .iter()
                .skip(number)
                .step_by(clients.len())
                .cloned()
                .collect(),
            _ => logs.clone(),
        };
        if !keys.is_empty() {
            run.world
                .command(*id, Body::new(FINAL_READ, [("keys", Datum::List(keys))]));
        }
    }
}

fn polls_again(run: &Scene<Stdio>, round: u32) -> bool {
    let system = &run.system;
    let has_time = system
        .final_reads
        .is_some_and(|began| run.now() < began + POLLING_DURATION);
    (round == 0 || has_time)
        && system.verdict.is_right()
        && !verdict::unread_logs(&system.judge.history).is_empty()
}
