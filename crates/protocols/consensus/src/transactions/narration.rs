//! How each transaction begins and ends, in sentences.

use faultline_runtime::Scene;
use faultline_runtime::panels::newest;
use faultline_sim::NodeId;

use super::Transactions;
use super::bank::{Account, Request};
use super::ledger::{Lock, is_small};
use super::process::{AbortReason, Id, Line};
use crate::past::Events;

pub(super) fn latest_events(run: &Scene<Transactions>, count: usize) -> Events {
    let mut events = run.narrate_log(count, |node, line| sentence(run, node, line));
    if is_small(run.config()) {
        for account in run.config().accounts() {
            events.extend(locks_taken(run, account, count));
        }
    }
    events.extend(run.system.journal.latest(count));
    newest(events, count)
}

fn sentence(run: &Scene<Transactions>, node: NodeId, line: &Line) -> Option<String> {
    let name = run.name(node);
    let title = run.title(node);
    Some(match line {
        Line::Began { request, .. } => format!("{name} starts a {}.", describe_request(request)),
        Line::Decided { id, .. } => format!("{name} commits the {}.", request_of(run, *id)),
        Line::Answered { .. } => return None,
        Line::Aborted { why, .. } => {
            let why = match why {
                AbortReason::Silence => "a shard has not voted in time",
                AbortReason::Lock => "an older transaction holds a lock",
                AbortReason::Funds => "the balance is too low",
            };
            format!("{name} aborts, because {why}.")
        }
        Line::Recovered { .. } => format!("{name} finds a commit in its log, and resends it."),
        Line::Asked { id } => format!(
            "{title} is in doubt, and asks {} for the decision.",
            run.name(id.by)
        ),
        Line::GaveUp { .. } => format!("{title} hears no decision, and aborts on its own."),
        Line::TookOver => format!("{title} takes over as the leader of its shard."),
    })
}

fn request_of(run: &Scene<Transactions>, target_id: Id) -> String {
    let found = run.log().rev().find_map(|(.., line)| match line {
        Line::Began { id, request } if *id == target_id => Some(describe_request(request)),
        _ => None,
    });
    found.unwrap_or_else(|| "transaction".into())
}

fn describe_request(request: &Request) -> String {
    let accounts = match &*request.accounts() {
        [only] => format!("{only}'s account"),
        all => format!("{} accounts", all.len()),
    };
    match request {
        Request::Get(_) => format!("read of {accounts}"),
        Request::Put(_) => format!("write to {accounts}"),
        Request::Swap([first, second]) => format!("swap between {first} and {second}"),
        Request::Transfer([from, to], coins) => format!("transfer of {coins} from {from} to {to}"),
    }
}

fn locks_taken(run: &Scene<Transactions>, account: Account, count: usize) -> Events {
    let locks: Vec<_> = run
        .system
        .ledger
        .locks
        .of(NodeId(account.0), run.now())
        .collect();
    let taken = locks
        .windows(2)
        .rev()
        .filter_map(|pair| match (pair[0].0, pair[1]) {
            (Lock::Free | Lock::Held(_), (Lock::Held(by), at, _)) => Some((
                at,
                format!("{} gets the lock on {account}'s account.", run.name(by)),
            )),
            _ => None,
        });
    taken.take(count).collect()
}
