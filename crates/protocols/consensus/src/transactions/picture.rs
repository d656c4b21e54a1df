//! What there is to see: what each account holds, and which ones are locked.

use faultline_runtime::panels::seconds;
use faultline_runtime::text::listed;
use faultline_runtime::{NodeState, Scene};
use faultline_sim::NodeId;
use faultline_view::picture::*;
use faultline_view::{Label, Tone, View};

use super::bank::Account;
use super::group::Role;
use super::process::{Node, Without, coordinator_name};
use super::{Transactions, blocked, coins, coordinators, mechanism, shard, shard_name, totals};

pub(super) fn view(run: &Scene<Transactions>) -> View {
    View {
        headline: headline(run),
        stage: stage(run),
        cluster: mechanism::cluster(run),
        mechanism: mechanism::diagram(run),
        ..View::default()
    }
}

/// What has gone, or who waits for a decision that nobody can tell; else that all is there.
fn headline(run: &Scene<Transactions>) -> Block {
    let [held, expected] = totals(run);
    if held != expected {
        let words = if held < expected {
            "have been lost"
        } else {
            "have been created"
        };
        return figure(format!("{} coins", held.abs_diff(expected)))
            .and(words)
            .tone(Tone::Bad);
    }
    let mut silent: Vec<Label> = blocked(run)
        .map(|id| coordinator_name(id.by).into())
        .collect();
    silent.dedup();
    if let Some(waited) = run
        .system
        .blocked
        .span(run.now())
        .filter(|_| !silent.is_empty())
    {
        let silent = listed(silent, "and");
        return figure(seconds(waited))
            .and(format!("blocked, waiting for\na decision from {silent}"));
    }
    figure(format!("{held} coins")).and("in total:\nmoney is conserved")
}

/// Every account's coins, under the totals that coordinators have read.
fn stage(run: &Scene<Transactions>) -> Picture {
    let reads = coordinators(run).filter_map(|id| match run.node(id) {
        Node::Coordinator(node) if run.is_up(id) => {
            Some(format!("{} read {}", run.name(id), node.counted?))
        }
        _ => None,
    });
    let reads: Vec<String> = reads.collect();
    let reads = (!reads.is_empty()).then(|| text(format!("{} coins", reads.join(", "))).strong());
    let heaps = row(run.config().accounts().map(|account| heap(run, account)));
    let all = [heaps.gap(0.5).high(1.0)].into_iter().chain(reads);
    Picture::new(column(all).gap(0.4))
}

/// An account with its coins, and whether it is locked. Hollow coins are on their way: that is
/// decided, and the shard has not heard it.
fn heap(run: &Scene<Transactions>, account: Account) -> Block {
    let number = account.shard(run.config().shards);
    let shard = shard(run, number);
    let held = shard.held.iter().find(|(other, _)| *other == account);
    let (held, decided) = (
        held.map_or(0, |(_, balance)| balance.coins),
        coins(run, account),
    );
    let shown = |coins: i64| u32::try_from(coins.clamp(0, COINS_SHOWN)).unwrap_or(0);
    let on_their_way = group(shown((decided - held).abs()), COINS).hollow();
    let heap = dots([group(shown(held.min(decided)), COINS), on_their_way]);
    let heap = heap.high(1.0).wide(1.0).boxed();
    let lock = shard
        .prepared()
        .find(|open| open.accounts.contains(&account));
    let (heap, state) = match lock.filter(|_| run.config().without != Without::Locks) {
        Some(open) => {
            let tone = mechanism::colour(open.id.by);
            (heap.outlined(tone), text("locked").strong().tone(tone))
        }
        None => (heap, text(format!("shard {}", shard_name(number))).quiet()),
    };
    let name = text(account.name()).strong().and(format!(" {held}"));
    let state = state.size(TextSize::Small).centred();
    column([heap, name.centred(), state]).gap(0.1).wide(1.0)
}

const COINS: Tone = Tone::Series(2);
/// More coins than that are not drawn.
const COINS_SHOWN: i64 = 2_000;

pub(super) fn inspect(run: &Scene<Transactions>, id: NodeId, into: &mut NodeState) {
    let disk = run.disk(id);
    match run.node(id) {
        Node::Coordinator(node) => {
            let open = node.open.as_ref().map(|open| open.wish.request.to_string());
            into.state("current transaction", &open.unwrap_or("none".into()));
            into.state("queued requests", &node.waiting.len());
            into.disk("unacknowledged commits", &disk.decisions.len());
        }
        Node::Replica(replica) => {
            let role = match &replica.role {
                Role::Leads(_) => "leader".to_owned(),
                Role::Asks(..) => "candidate".to_owned(),
                Role::Follows(Some(leader)) => format!("follower of {}", run.name(*leader)),
                Role::Follows(None) => "follower with no leader".to_owned(),
            };
            into.state("role", &role);
            into.disk("version", &disk.copy.version);
            for (account, balance) in &disk.copy.shard.held {
                into.disk(account.name(), balance);
            }
            let prepared: Vec<_> = disk
                .copy
                .shard
                .prepared()
                .map(|open| open.id.to_string())
                .collect();
            let prepared = match prepared.len() {
                0 => "none".into(),
                _ => prepared.join(", "),
            };
            into.disk("prepared transactions", &prepared);
        }
    }
}
