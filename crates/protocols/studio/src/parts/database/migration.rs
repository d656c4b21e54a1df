//! Moving keys between shards while they serve.
//!
//! The new owner pulls one range of keys at a time. The old owner logs that it has released them,
//! and only then sends their records, which include the idempotency keys. It keeps its copy, so any
//! step can be repeated after a lost message or a failover.
//!
//! Exporting a range takes one of the old owner's workers, so an overloaded shard is slow to hand
//! over its keys.
//!
//! Even an asynchronous primary waits until a release has been replicated. Otherwise its successor
//! could go on taking writes for those keys, which nobody would ever read.

use faultline_sim::Span;

use super::replication::{Deferred, Primary};
use super::{Database, Role};
use crate::design::Kind;
use crate::event::{Event, Notice};
use crate::machine::{Context, Export, Timer};
use crate::message::{Change, Handover, Message, Record};
use crate::plan::Placement;

/// A shard asks for its share of this many keys at a time, once every `PULL_INTERVAL`.
const KEYS_PER_PULL: u32 = 500;
const PULL_INTERVAL: Span = Span::from_millis(100);

/// The placement of this store's shards, or `None` if no shard joins during the run.
fn changing_placement<'a>(cx: &Context<'a, '_>) -> Option<&'a Placement> {
    cx.plan
        .shards_of(cx.part())
        .filter(|shards| shards.last_stage() > 0)
}

pub(super) fn schedule(cx: &mut Context) {
    if changing_placement(cx).is_some() {
        cx.out.set_timer(Timer::MoveKeys, PULL_INTERVAL);
    }
}

/// The shard to ask instead, unless this one has the key.
pub(super) fn other_owner(key: u32, cx: &Context) -> Option<u16> {
    let shards = changing_placement(cx)?;
    let store = cx.store();
    let me = cx.part();
    let first = shards.owner(0, key);
    let mut source = first;
    for stage in (1..=shards.last_stage()).rev() {
        let (from, to) = (shards.owner(stage - 1, key), shards.owner(stage, key));
        if from == me && key < store.released(stage, to) {
            return Some(to as u16);
        }
        if to == me && from != me {
            if key < store.adopted(stage, from) {
                return None;
            }
            source = from;
        }
    }
    (first != me).then_some(source as u16)
}

/// The (stage, source shard) pairs, up to stage `last`, for which this shard has yet to receive all
/// its keys.
fn outstanding_handovers(shards: &Placement, last: u16, cx: &Context) -> Vec<(u16, usize)> {
    let all = (1..=last).flat_map(|stage| {
        shards
            .sources(stage, cx.part())
            .map(move |source| (stage, source))
    });
    all.filter(|&(stage, source)| cx.store().adopted(stage, source) < cx.plan.keys)
        .collect()
}

fn key_moves(shards: &Placement, stage: u16, key: u32, from: usize, to: usize) -> bool {
    shards.owner(stage, key) == to && shards.owner(stage - 1, key) == from
}

pub(super) fn pull(cx: &mut Context) {
    let Some(shards) = changing_placement(cx) else {
        return;
    };
    for (stage, source) in outstanding_handovers(shards, shards.stage_at(cx.out.clock()), cx) {
        let first = cx.store().adopted(stage, source);
        let handover = Handover {
            stage,
            shard: cx.part() as u16,
            below: cx.plan.keys.min(first + KEYS_PER_PULL),
        };
        // Ask every machine of the source shard; only its current primary answers.
        for node in cx.plan.parts[source].nodes() {
            cx.send(node, Message::Pull { handover, first });
        }
    }
}

impl Database {
    pub(super) fn on_pull(&mut self, export: Export, cx: &mut Context) {
        let (Role::Primary(primary), Some(shards)) = (&mut self.role, changing_placement(cx))
        else {
            return;
        };
        if self.exporting.contains(&export.to) || !may_release(primary, shards, export, cx) {
            return;
        }
        let Handover {
            stage,
            shard,
            below,
        } = export.handover;
        // Answer a repeated pull at once, without queueing: nobody serves released keys until they
        // arrive.
        if self.settings.move_time == Span::ZERO
            || cx.store().released(stage, shard.into()) >= below
        {
            return release(primary, shards, export, cx);
        }
        let work = self.settings.move_time * keys_leaving(shards, export, cx.part()).count() as u64;
        if self.workers.admit_export(export, work, cx) {
            self.exporting.push(export.to);
        }
    }

    pub(super) fn on_exported(&mut self, export: Export, cx: &mut Context) {
        self.exporting.retain(|to| *to != export.to);
        if let (Role::Primary(primary), Some(shards)) = (&mut self.role, changing_placement(cx))
            && may_release(primary, shards, export, cx)
        {
            release(primary, shards, export, cx);
        }
    }
}

fn may_release(primary: &Primary, shards: &Placement, export: Export, cx: &Context) -> bool {
    outstanding_handovers(shards, export.handover.stage - 1, cx).is_empty()
        && !primary.has_deferred_message_to(export.to)
        && primary.can_commit()
}

fn keys_leaving(shards: &Placement, export: Export, from: usize) -> impl Iterator<Item = u32> {
    let Handover {
        stage,
        shard,
        below,
    } = export.handover;
    (export.first..below).filter(move |key| key_moves(shards, stage, *key, from, shard.into()))
}

fn release(primary: &mut Primary, shards: &Placement, export: Export, cx: &mut Context) {
    let Export {
        to,
        handover,
        first,
    } = export;
    let stage = handover.stage;
    let new_owner = usize::from(handover.shard);
    let me = cx.part();
    if cx.store().released(stage, new_owner) < handover.below {
        cx.write_store(|store| store.append(Change::Release(handover)));
    }
    let entries = keys_leaving(shards, export, me).flat_map(|key| cx.store().history(key));
    let records = entries
        .filter_map(|(_, entry)| entry.record().copied())
        .collect();
    let handover = Handover {
        shard: me as u16,
        ..handover
    };
    primary.commit(
        Deferred::Send(
            to,
            Message::Keys {
                handover,
                first,
                records,
            },
        ),
        cx,
    );
}

/// Releases every key that should have moved away by now, because a shard that restarts from empty
/// disks has forgotten which ones it released.
pub(super) fn release_all(cx: &mut Context) {
    let Some(shards) = changing_placement(cx) else {
        return;
    };
    for stage in 1..=shards.stage_at(cx.out.clock()) {
        for new_owner in cx.plan.design.parts_of(Kind::Database) {
            if shards
                .sources(stage, new_owner)
                .any(|source| source == cx.part())
            {
                let handover = Handover {
                    stage,
                    shard: new_owner as u16,
                    below: cx.plan.keys,
                };
                cx.write_store(|store| store.append(Change::Release(handover)));
            }
        }
    }
}

/// Takes over a range of keys, whose records come newest first.
pub(super) fn adopt(handover: Handover, first: u32, records: &[Record], cx: &mut Context) {
    let Some(shards) = changing_placement(cx) else {
        return;
    };
    let stage = handover.stage;
    let source = usize::from(handover.shard);
    let me = cx.part();
    if cx.store().adopted(stage, source) != first {
        return;
    }
    cx.write_store(|store| {
        // This shard may have had a key before. Importing its whole history again is safe, because
        // that still ends at its latest value.
        for record in records.iter().rev() {
            store.append(Change::Import(*record));
        }
        store.append(Change::Adopt(handover));
    });
    let keys = (first..handover.below).filter(|key| key_moves(shards, stage, *key, source, me));
    cx.report(Event::Adopted {
        keys: keys.count() as u32,
    });
    if outstanding_handovers(shards, stage, cx).is_empty() {
        cx.notice(Notice::Rebalanced);
    }
}
