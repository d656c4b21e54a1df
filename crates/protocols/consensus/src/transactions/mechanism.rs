//! Draws the transactions: coordinators above, and beneath them shards with their accounts and
//! locks. A transaction and its locks have the colour of its coordinator.

mod cluster;
mod paint;

use faultline_runtime::Scene;
use faultline_runtime::text::listed;
use faultline_sim::NodeId;
use faultline_view::mechanism::{Diagram, Mechanism, Pen};
use faultline_view::{Tone, Topology};

use super::bank::{Account, Request};
use super::coordinator::Coordinator;
use super::process::{Node, coordinator_name};
use super::{Transactions, coins, coordinators, leader, shard, shard_name, shards};
pub(super) use cluster::{cluster, interest};

/// Wordings of the same thing, from the longest to the shortest.
type Wordings = [String; 3];

struct CoordinatorView {
    request: Option<Wordings>,
    status: Wordings,
    is_stuck: bool,
    /// The shards of its open transaction, each with whether its Yes has arrived.
    votes: Vec<(u32, bool)>,
}

struct AccountView {
    account: Account,
    balance: i64,
    /// The balance once the shard has heard every decision.
    decided: i64,
    holder: Option<NodeId>,
    waiter: Option<NodeId>,
}

struct ShardView {
    /// Empty while it takes part in no transaction.
    status: &'static str,
    is_stuck: bool,
    accounts: Vec<AccountView>,
}

struct Bank {
    coordinators: Vec<CoordinatorView>,
    shards: Vec<ShardView>,
    copies: usize,
}

pub(super) fn colour(coordinator: NodeId) -> Tone {
    // Green goes to the last coordinator, because locks have their coordinator's colour and a green
    // lock would suggest a commit.
    Tone::Series([0, 3, 2, 1][coordinator.index()])
}

pub(super) fn diagram(run: &Scene<Transactions>) -> Mechanism {
    let shards = (0..run.config().shards).map(|number| shard_view(run, number));
    Mechanism::new(Bank {
        coordinators: coordinators(run)
            .map(|id| coordinator_view(run, id))
            .collect(),
        shards: shards.collect(),
        copies: run.config().copies as usize,
    })
}

/// A coordinator's volatile state, unless it has crashed.
fn volatile_state(run: &Scene<Transactions>, id: NodeId) -> Option<&Coordinator> {
    match run.node(id) {
        Node::Coordinator(coordinator) if !run.is_down(id) => Some(coordinator),
        _ => None,
    }
}

/// The account that a coordinator's transaction waits for, and the coordinator that has locked it.
fn awaited_lock(run: &Scene<Transactions>, id: NodeId) -> Option<(Account, NodeId)> {
    let attempt_id = volatile_state(run, id)?.attempt.as_ref()?.id;
    shards(run)
        .find_map(|shard| {
            let waiting = shard
                .open
                .iter()
                .find(|transaction| transaction.id == attempt_id && !transaction.is_prepared)?;
            shard.prepared().find_map(|holder| {
                let shared = |account: &&Account| waiting.accounts.contains(account);
                Some((*holder.accounts.iter().find(shared)?, holder.id))
            })
        })
        .map(|(account, holder)| (account, holder.by))
}

/// Whether following the waits for locks leads back to this coordinator, through another.
fn is_deadlocked(run: &Scene<Transactions>, id: NodeId) -> bool {
    let next = |from: &NodeId| {
        let (account, holder) = awaited_lock(run, *from)?;
        // Follow a wait only if the lock belongs to the holder's current transaction. The lock of a
        // finished transaction will be released anyway, so it is not part of a deadlock.
        let open = volatile_state(run, holder)?.attempt.as_ref()?.id;
        let mut prepared = shard(run, account.shard(run.config().shards)).prepared();
        let holds = prepared
            .any(|transaction| transaction.id == open && transaction.accounts.contains(&account));
        holds.then_some(holder)
    };
    let waits = std::iter::successors(next(&id), next);
    waits
        .take(coordinators(run).count())
        .any(|other| other == id)
}

fn coordinator_view(run: &Scene<Transactions>, id: NodeId) -> CoordinatorView {
    let volatile_state = volatile_state(run, id);
    let decisions = &run.disk(id).commit_records;
    let open = volatile_state.and_then(|coordinator| coordinator.attempt.as_ref());
    let is_deadlocked = is_deadlocked(run, id);
    let owned = |wordings: [&str; 3]| wordings.map(str::to_owned);
    let status = match (volatile_state, open, awaited_lock(run, id)) {
        (None, ..) if decisions.is_empty() => {
            owned(["no decision in its log", "no decision", "empty log"])
        }
        (None, ..) => owned(["Commit is in its log", "Commit logged", "logged"]),
        (_, _, Some((account, holder))) => {
            let holder = coordinator_name(holder);
            let (long, short) = (
                format!("{holder}’s lock on {account}"),
                format!("waits for {holder}"),
            );
            if is_deadlocked {
                [
                    format!("Deadlock: waits for {long}"),
                    format!("Deadlock: {short}"),
                    "Deadlock".into(),
                ]
            } else {
                [
                    format!("waits for {long}"),
                    format!("{short}’s lock"),
                    short,
                ]
            }
        }
        (_, Some(open), _) if decisions.iter().any(|decision| decision.id == open.id) => {
            owned(["all voted Yes: logs Commit", "logs Commit", "logging"])
        }
        (_, Some(_), _) => owned(["Phase 1: collects votes", "collects votes", "Phase 1"]),
        (Some(volatile_state), ..) if !volatile_state.queue.is_empty() => {
            owned(["aborted and will retry", "will retry", "will retry"])
        }
        _ if !decisions.is_empty() => {
            owned(["Phase 2: Commit, awaits Acks", "Phase 2: Commit", "Phase 2"])
        }
        (
            Some(Coordinator {
                total_read: Some(sum),
                ..
            }),
            ..,
        ) => [
            format!("read a total of {sum} coins"),
            format!("read {sum} coins"),
            "idle".into(),
        ],
        _ => owned(["idle"; 3]),
    };
    let retried = || volatile_state?.queue.front();
    let votes = open.map(|open| {
        let has_voted = |shard| (shard, open.has_voted(shard));
        open.participants(run.config())
            .into_iter()
            .map(has_voted)
            .collect()
    });
    CoordinatorView {
        request: (open.map(|open| &open.pending).or_else(retried))
            .map(|pending| wordings(&pending.request)),
        status,
        is_stuck: is_deadlocked || volatile_state.is_none(),
        votes: votes.unwrap_or_default(),
    }
}

fn wordings(request: &Request) -> Wordings {
    let names = listed(request.accounts(), "and");
    match request {
        Request::Get(accounts) if accounts.0.len() > 2 => {
            let count_label = format!("Read {} accounts", accounts.0.len());
            [count_label.clone(), count_label, "Read".into()]
        }
        Request::Get(_) => [
            format!("Read {names}"),
            "Read accounts".into(),
            "Read".into(),
        ],
        Request::Put(_) => [format!("Set {names}"), "Set balances".into(), "Set".into()],
        Request::Swap(_) => [
            format!("Swap {names}"),
            "Swap balances".into(),
            "Swap".into(),
        ],
        Request::Transfer([from, to], coins) => [
            format!("Transfer {coins} from {from} to {to}"),
            format!("{coins} from {from} to {to}"),
            "Transfer".into(),
        ],
    }
}

fn shard_view(run: &Scene<Transactions>, number: u32) -> ShardView {
    let shard = shard(run, number);
    let has_locks = run.config().without != super::OmittedRule::Locks;
    let accounts = shard.held.iter().map(|(account, balance)| {
        let find_coordinator = |is_prepared: bool| {
            let mut all = shard
                .open
                .iter()
                .filter(|transaction| transaction.accounts.contains(account));
            all.find(|transaction| transaction.is_prepared == is_prepared)
                .map(|transaction| transaction.id.by)
        };
        AccountView {
            account: *account,
            balance: balance.coins,
            decided: coins(run, *account),
            holder: find_coordinator(true).filter(|_| has_locks),
            waiter: find_coordinator(false),
        }
    });
    let (status, is_stuck) = match leader(run, number) {
        None => ("offline", true),
        _ if shard
            .prepared()
            .any(|transaction| !run.is_up(transaction.id.by)) =>
        {
            (if has_locks { "blocked" } else { "in doubt" }, true)
        }
        _ if shard.prepared().next().is_some() => ("prepared", false),
        _ => ("", false),
    };
    ShardView {
        status,
        is_stuck,
        accounts: accounts.collect(),
    }
}

impl Diagram for Bank {
    fn paint(&self, cluster: &Topology, pen: &mut Pen) {
        paint::paint(self, cluster, pen);
    }

    fn describe(&self) -> Vec<String> {
        let mut sentences = Vec::new();
        for (id, view) in (0..).map(NodeId).zip(&self.coordinators) {
            let name = coordinator_name(id);
            let status = &view.status[0];
            sentences.push(match &view.request {
                Some([request, ..]) => format!("Coordinator {name} runs “{request}” ({status})."),
                None => format!("Coordinator {name} runs no transaction ({status})."),
            });
            let yes = view.votes.iter().filter(|(_, has_voted)| *has_voted);
            if let needed @ 1.. = view.votes.len() {
                sentences.push(format!(
                    "{name} holds {} of {needed} Yes votes.",
                    yes.count()
                ));
            }
        }
        for (number, shard) in (0..).zip(&self.shards) {
            let name = shard_name(number);
            if !shard.status.is_empty() {
                sentences.push(format!("Shard {name} is {}.", shard.status));
            }
            for view in &shard.accounts {
                let mut sentence = format!(
                    "{} has {} coins on shard {name}",
                    view.account, view.balance
                );
                if view.decided != view.balance {
                    sentence += &format!(", and {} once it hears the Commit", view.decided);
                }
                for (id, verb) in [(view.holder, "holds"), (view.waiter, "waits for")] {
                    if let Some(id) = id {
                        sentence += &format!("; {} {verb} the lock", coordinator_name(id));
                    }
                }
                sentences.push(sentence + ".");
            }
        }
        sentences
    }

    fn parts(&self) -> &'static [&'static str] {
        &["locks"]
    }
}
