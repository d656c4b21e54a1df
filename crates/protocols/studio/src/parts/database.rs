//! A machine of a database: a primary or a replica.
//!
//! Everything that it stores is an entry of one log, so writes, their idempotency keys and the
//! handovers of keys between shards are replicated, or lost, together.

mod election;
mod migration;
mod replication;
mod store;

use faultline_runtime::NodeState;
use faultline_runtime::traffic::Demand;
use faultline_sim::{NodeId, Span};

use super::Behaviour;
use crate::design::settings::{self, Replication};
use crate::event::{Event, Notice};
use crate::machine::{Context, Export, Task, Timer, Work, Workers};
use crate::message::{Change, Failure, Message, Outcome, Record, Value};
use crate::plan::Plan;
use election::Replica;
use replication::{Deferred, Primary};
pub(crate) use store::Store;

/// The longest time between two heartbeats.
const HEARTBEAT_MAX: Span = Span::from_millis(100);

#[derive(Clone)]
pub(crate) struct Database {
    settings: settings::Database,
    pub workers: Workers,
    role: Role,
    /// The machines for which an export is queued or in progress.
    exporting: Vec<NodeId>,
}

#[derive(Clone)]
enum Role {
    Primary(Primary),
    Replica(Replica),
}

impl Context<'_, '_> {
    fn store(&self) -> &Store {
        &self.out.disk().store
    }

    fn write_store<R>(&mut self, write: impl FnOnce(&mut Store) -> R) -> R {
        let now = self.out.now();
        let settings = self.own_part().database.as_ref();
        let flush_every = settings.map_or(Span::ZERO, |settings| settings.flush_every);
        self.out.write_disk(|disk| {
            disk.store.defer_flush(now, flush_every);
            write(&mut disk.store)
        })
    }

    /// The other machines of this database.
    fn peers(&self) -> impl Iterator<Item = NodeId> + use<> {
        let me = self.out.me();
        self.own_part().nodes().filter(move |node| *node != me)
    }
}

fn heartbeat_period(settings: &settings::Database) -> Span {
    HEARTBEAT_MAX.min(settings.failover_after.scaled(0.25))
}

impl Database {
    pub fn new(plan: &Plan, part: usize) -> Self {
        let settings = settings::Database::read(&plan.design.parts[part].settings);
        Self {
            settings,
            workers: Workers::new(settings.workers, settings.queue),
            role: Role::Replica(Replica::default()),
            exporting: Vec::new(),
        }
    }

    pub fn is_primary(&self) -> bool {
        matches!(self.role, Role::Primary(_))
    }

    pub fn awaiting_replica(&self) -> u32 {
        match &self.role {
            Role::Primary(primary) if primary.waits_for_replicas() => primary.deferred_count(),
            _ => 0,
        }
    }

    /// Why this machine cannot serve a task now, if it cannot.
    fn reason_to_refuse(&self, Task { request, .. }: &Task, cx: &Context) -> Option<Failure> {
        let store = cx.store();
        let other_shard = migration::other_owner(request.key, cx);
        match &self.role {
            Role::Primary(_) if other_shard.is_some() => other_shard.map(Failure::Moved),
            // If a synchronous primary lacks a write that was confirmed to this user, it has been
            // replaced without knowing it.
            Role::Primary(primary) if request.is_read() => {
                let is_behind = primary.waits_for_replicas()
                    && store.value_at(request.key, primary.visible()).version < request.at_least;
                is_behind.then_some(Failure::NotPrimary)
            }
            Role::Primary(primary) => {
                let limit = self.settings.workers + self.settings.queue;
                (primary.deferred_count() >= limit).then_some(Failure::Shed)
            }
            Role::Replica(replica) if request.is_read() && self.settings.replica_reads => {
                let is_current = replica.primary.is_some()
                    && store.in_sync
                    && other_shard.is_none()
                    && store.value(request.key).version >= request.at_least;
                (!is_current).then_some(Failure::Behind)
            }
            Role::Replica(_) => Some(Failure::NotPrimary),
        }
    }

    fn serve(&mut self, task: Task, cx: &mut Context) {
        // Check again, because the machine's role or keys may have changed while the task was
        // queued.
        if let Some(failure) = self.reason_to_refuse(&task, cx) {
            return cx.refuse(task, failure);
        }
        let value = match &mut self.role {
            Role::Replica(_) => cx.store().value(task.request.key),
            Role::Primary(primary) if task.request.is_read() => {
                cx.store().value_at(task.request.key, primary.visible())
            }
            Role::Primary(primary) => {
                return primary.confirm(task, apply(task, cx), cx);
            }
        };
        // Set the store here, because a key that has never been written has no record that names
        // it.
        let store = cx.own_part().store;
        cx.reply(task, Outcome::Value(Value { store, ..value }));
    }
}

/// Applies a write, unless its idempotency key is known, and returns the value that it stored.
pub(super) fn apply(Task { request, .. }: Task, cx: &mut Context) -> Value {
    let id = request.id;
    if let Some(value) = cx.store().written_by(id).filter(|_| request.idempotent) {
        cx.report(Event::Deduplicated { id });
        return value;
    }
    let value = Value {
        write: id,
        version: cx.store().value(request.key).version + 1,
        stored: cx.out.now(),
        store: cx.own_part().store,
    };
    let position = cx.write_store(|store| store.append(Change::Write(Record { request, value })));
    cx.report(Event::Stored { id, position });
    value
}

impl Behaviour for Database {
    fn on_start(&mut self, cx: &mut Context) {
        self.assume_initial_role(cx);
        if self.settings.replicas > 0 {
            cx.out
                .set_timer(Timer::Heartbeat, heartbeat_period(&self.settings));
            if self.settings.replication == Replication::Async {
                // Offset the schedule by half a period. People crash machines at round times, which
                // would otherwise always be the best or the worst moment for replication.
                cx.out
                    .set_timer(Timer::Replicate, self.settings.replicate_every.scaled(0.5));
            }
        }
        cx.await_joining();
        migration::schedule(cx);
    }

    fn on_request(&mut self, task: Task, cx: &mut Context) {
        let mean = if task.request.is_read() {
            self.settings.read_time
        } else if self.settings.flush_every > Span::ZERO {
            // A write that is flushed later does not wait for the disk, so it is as quick as a
            // read.
            self.settings.write_time.min(self.settings.read_time)
        } else {
            self.settings.write_time
        };
        match self.reason_to_refuse(&task, cx) {
            Some(failure) => cx.refuse(task, failure),
            None => self.workers.admit(task, Demand::Exponential(mean), cx),
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context) {
        if let Message::Replicate { epoch, .. } | Message::Resend { epoch, .. } = message {
            self.learn_epoch(epoch, cx);
        }
        let current = cx.store().epoch;
        match (message, &mut self.role) {
            (Message::Replicate { epoch, .. }, _) if epoch < current => {
                cx.send(
                    from,
                    Message::Resend {
                        epoch: current,
                        length: cx.store().length(),
                    },
                );
            }
            (
                Message::Replicate {
                    after,
                    entries,
                    in_sync_at,
                    ..
                },
                Role::Replica(replica),
            ) => {
                *replica = Replica::following(from);
                let reply = replication::copy(after, &entries, in_sync_at, cx);
                cx.send(from, reply);
            }
            (Message::Replicated { epoch, length }, Role::Primary(primary)) if epoch == current => {
                primary.on_replicated(from, length, cx)
            }
            (Message::Resend { epoch, length }, Role::Primary(primary)) if epoch == current => {
                primary.on_resend(from, length, cx)
            }
            (Message::Elect { epoch, end }, Role::Replica(replica)) => {
                replica.on_vote_request(from, epoch, end, &self.settings, cx)
            }
            (Message::Vote { epoch, in_sync }, _) => self.count_vote(from, epoch, in_sync, cx),
            (Message::FindPrimary, Role::Primary(primary)) => {
                cx.send(from, primary.announcement(cx))
            }
            (Message::Pull { handover, first }, _) => self.on_pull(
                Export {
                    to: from,
                    handover,
                    first,
                },
                cx,
            ),
            (
                Message::Keys {
                    handover,
                    first,
                    records,
                },
                Role::Primary(_),
            ) => migration::adopt(handover, first, &records, cx),
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match timer {
            Timer::Heartbeat => {
                _ = cx
                    .out
                    .set_timer(Timer::Heartbeat, heartbeat_period(&self.settings))
            }
            Timer::Replicate => {
                _ = cx
                    .out
                    .set_timer(Timer::Replicate, self.settings.replicate_every)
            }
            Timer::MoveKeys => migration::schedule(cx),
            _ => {}
        }
        match (timer, &mut self.role) {
            (Timer::WorkDone, _) => match self.workers.finish(cx) {
                Some(Work::Request(task)) => self.serve(task, cx),
                Some(Work::Export(export)) => self.on_exported(export, cx),
                None => {}
            },
            (Timer::Heartbeat, Role::Primary(primary)) => primary.heartbeat(cx),
            (Timer::Heartbeat, Role::Replica(_)) => self.watch_primary(cx),
            (Timer::Replicate, Role::Primary(primary)) => primary.replicate(cx),
            (Timer::MoveKeys, Role::Primary(_)) => migration::pull(cx),
            (Timer::Join, Role::Primary(_)) => cx.notice(Notice::Joined),
            _ => {}
        }
    }

    fn inspect(&self, plan: &Plan, into: &mut NodeState) {
        match &self.role {
            Role::Primary(primary) => {
                into.state("role", &"primary");
                into.state("writes waiting for a replica", &primary.deferred_count());
            }
            Role::Replica(replica) => {
                into.state("role", &"replica");
                into.state(
                    "primary",
                    &replica
                        .primary
                        .map_or("unknown".into(), |node| plan.name(node)),
                );
            }
        }
    }

    fn size_bytes(&self) -> usize {
        self.workers.station.size_bytes()
            + self.awaiting_replica() as usize * size_of::<(u32, Deferred)>()
    }
}
