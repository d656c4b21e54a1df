//! A coordinator's state, its queue of requests, and its random workload. The commit protocol is in
//! [`super::two_phase_commit`].

use std::collections::VecDeque;
use std::rc::Rc;

use faultline_consistency::isolation::{Action, Operation, Outcome, Transaction};
use faultline_runtime::traffic::live::NEVER;
use faultline_sim::{NodeId, Outbox, Span, Time, TimerId};

use super::bank::{Account, Accounts, Balance, Balances, Request};
use super::process::{AbortReason, Id, Line, Node, Settings, Timer};

/// The most requests that can be queued. Further ones are dropped.
const QUEUE_MAX: usize = 100;
/// The largest random transfer.
const COINS_MAX: u64 = 30;
/// The share of random requests that are reads.
const READS_PERCENT: f64 = 25.0;

/// A client's request that has not been answered yet.
#[derive(Clone, Debug)]
pub struct PendingRequest {
    pub request: Request,
    /// When the request arrived, by the coordinator's clock. Retries keep this timestamp, so that
    /// wait-die eventually favours them.
    pub(super) since: Time,
    /// When the request arrived in simulation time, free of clock skew, for the serializability
    /// checker.
    arrived: Time,
}

/// One attempt to run a request as a transaction.
#[derive(Clone, Debug)]
pub struct Attempt {
    pub id: Id,
    pub pending: PendingRequest,
    /// The shards that have voted Yes, each with the balances that it read.
    pub votes: Vec<(u32, Balances)>,
    /// How many times `Prepare` has been sent.
    pub(super) prepare_rounds: u32,
}

/// A coordinator's volatile state. It runs one transaction at a time.
#[derive(Clone, Debug)]
pub struct Coordinator {
    last_number: u32,
    pub attempt: Option<Attempt>,
    pub queue: VecDeque<PendingRequest>,
    /// The sum of the balances that the last committed transaction read, if it was read-only.
    pub total_read: Option<i64>,
    /// For each shard, the replica to send to: the last that replied, or the next one to try.
    pub(super) contacts: Vec<NodeId>,
    next_request: Option<TimerId>,
}

type Out<'a> = Outbox<'a, Node>;

impl Coordinator {
    pub fn new(settings: &Settings) -> Self {
        let first = |shard| settings.group(shard).next().expect("a shard has a replica");
        Self {
            last_number: 0,
            attempt: None,
            queue: VecDeque::new(),
            total_read: None,
            next_request: None,
            contacts: (0..settings.shards).map(first).collect(),
        }
    }

    pub fn start(&mut self, out: &mut Out) {
        self.recover(out);
        self.schedule_request(out);
    }

    /// Schedules the next random request after a random wait, whose mean is the current interval.
    pub fn schedule_request(&mut self, out: &mut Out) {
        if let Some(timer) = self.next_request.take() {
            out.cancel_timer(timer);
        }
        let every = out.config().every;
        if every != NEVER {
            let next = out.random().span(every.scaled(0.5), every.scaled(1.5));
            self.next_request = Some(out.set_timer(Timer::Next, next));
        }
    }

    pub fn on_timer(&mut self, timer: &Timer, out: &mut Out) {
        match timer {
            Timer::Next => {
                self.schedule_request(out);
                if self.attempt.is_none() && self.queue.is_empty() {
                    let request = random_request(out);
                    self.submit(request, out);
                }
            }
            Timer::Again => self.begin_next(out),
            Timer::VotesDue { id } => self.on_vote_timeout(*id, out),
            Timer::Written { id } => self.on_commit_record_written(*id, out),
            Timer::Remind => self.resend_commits(out),
            Timer::DecisionDue { .. } | Timer::Lead => {}
        }
    }

    /// Queues a client's request.
    pub fn submit(&mut self, request: Request, out: &mut Out) {
        if self.queue.len() < QUEUE_MAX {
            self.queue.push_back(PendingRequest {
                request,
                since: out.clock(),
                arrived: out.now(),
            });
        }
        self.begin_next(out);
    }

    /// Starts a transaction for the next queued request, unless one is running.
    pub(super) fn begin_next(&mut self, out: &mut Out) {
        if self.attempt.is_some() {
            return;
        }
        let Some(pending) = self.queue.pop_front() else {
            return;
        };
        self.last_number += 1;
        let id = Id {
            by: out.me(),
            incarnation: out.incarnation(),
            number: self.last_number,
        };
        out.log(Line::Began {
            id,
            request: pending.request.clone(),
        });
        self.attempt = Some(Attempt {
            id,
            pending,
            votes: Vec::new(),
            prepare_rounds: 0,
        });
        self.send_prepares(out);
    }

    pub(super) fn is_running(&self, id: Id) -> bool {
        self.attempt
            .as_ref()
            .is_some_and(|attempt| attempt.id == id)
    }

    /// Ends the running attempt, and answers its client.
    pub(super) fn finish_committed(&mut self, id: Id, out: &mut Out) {
        out.log(Line::Answered { id });
        out.count("commits", 1);
        let is_read = |attempt: &Attempt| matches!(attempt.pending.request, Request::Get(_));
        let total = |attempt: Attempt| attempt.reads().map(|(_, balance)| balance.coins).sum();
        self.total_read = self.attempt.take().filter(is_read).map(total);
    }

    /// Queues an aborted request for a retry, unless that is pointless, and backs off at random.
    pub(super) fn finish_aborted(&mut self, attempt: Attempt, reason: AbortReason, out: &mut Out) {
        out.count("aborts", 1);
        if reason != AbortReason::Funds {
            self.queue.push_front(attempt.pending);
        }
        let backoff_max = out.config().timeout.scaled(0.5);
        let backoff = out.random().span(Span::ZERO, backoff_max);
        out.set_timer(Timer::Again, backoff);
    }

    pub(super) fn set_contact(&mut self, shard: u32, replica: NodeId) {
        self.contacts[shard as usize] = replica;
    }

    /// Moves on to the next replica of each of these shards, round robin.
    pub(super) fn rotate_contacts(&mut self, shards: &[u32], settings: &Settings) {
        for &shard in shards {
            let contact = &mut self.contacts[shard as usize];
            let replicas = settings.group(shard).cycle();
            let next = replicas.skip_while(|node| node != contact).nth(1);
            *contact = next.expect("a cycle never ends");
        }
    }

    pub fn size_bytes(&self) -> usize {
        size_of_val(&*self.contacts) + self.queue.len() * size_of::<PendingRequest>()
    }
}

impl Attempt {
    /// The shards that store any of its accounts.
    pub fn participants(&self, settings: &Settings) -> Vec<u32> {
        let accounts = self.pending.request.accounts().into_iter();
        let mut shards: Vec<u32> = accounts
            .map(|account| account.shard(settings.shards))
            .collect();
        shards.sort_unstable();
        shards.dedup();
        shards
    }

    pub(super) fn accounts_on(&self, shard: u32, settings: &Settings) -> Vec<Account> {
        let mut accounts = self.pending.request.accounts();
        accounts.retain(|account| account.shard(settings.shards) == shard);
        accounts
    }

    pub fn has_voted(&self, shard: u32) -> bool {
        self.votes.iter().any(|(voter, _)| *voter == shard)
    }

    /// The participants that have not voted.
    pub(super) fn missing_votes(&self, settings: &Settings) -> Vec<u32> {
        let mut shards = self.participants(settings);
        shards.retain(|shard| !self.has_voted(*shard));
        shards
    }

    /// The balances that came with the Yes votes.
    fn reads(&self) -> impl Iterator<Item = &(Account, Balance)> {
        self.votes.iter().flat_map(|(_, balances)| &balances.0)
    }

    fn coins_read(&self, account: Account) -> i64 {
        let read = self.reads().find(|(other, _)| *other == account);
        read.map_or(0, |(_, balance)| balance.coins)
    }

    /// The new balances, computed from those read; `None` if the funds are insufficient.
    pub(super) fn writes(&self) -> Option<Balances> {
        let result = self
            .pending
            .request
            .result(|account| self.coins_read(account))?;
        let write = |(account, coins)| (account, Balance { coins, by: self.id });
        Some(Balances(result.into_iter().map(write).collect()))
    }

    /// The net amount that the writes add to the bank, for checking that money is conserved.
    pub(super) fn paid_in(&self, writes: &Balances) -> i64 {
        let writes = writes.0.iter();
        writes
            .map(|(account, new)| new.coins - self.coins_read(*account))
            .sum()
    }

    /// The line that logs the decision to commit. It carries the transaction for the
    /// serializability checker, with an unknown outcome because the client has no response yet.
    pub(super) fn decided_line(&self, writes: &Balances) -> Line {
        let operation = |account: &Account, action| Operation {
            key: account.name().to_owned(),
            action,
        };
        let reads = self.reads().map(|(account, balance)| {
            operation(account, Action::Read(Some(vec![balance.to_string()])))
        });
        let writes = writes
            .0
            .iter()
            .map(|(account, balance)| operation(account, Action::Write(balance.to_string())));
        let record = Rc::new(Transaction {
            outcome: Outcome::Unknown,
            operations: reads.chain(writes).collect(),
            start: self.pending.arrived.as_nanos(),
            end: None,
        });
        Line::Decided {
            id: self.id,
            record,
        }
    }
}

/// A random transfer or, sometimes, a read of all accounts.
fn random_request(out: &mut Out) -> Request {
    let mut accounts: Vec<Account> = out.config().accounts().collect();
    let random = out.random();
    if random.percent(READS_PERCENT) {
        return Request::Get(Accounts(accounts));
    }
    random.shuffle(&mut accounts);
    let coins = random.range(1, COINS_MAX);
    Request::Transfer([accounts[0], accounts[1]], coins as i64)
}
