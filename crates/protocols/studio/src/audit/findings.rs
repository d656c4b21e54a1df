//! The audit's findings: exact counts, and the evidence for a bounded number of cases.

use std::collections::VecDeque;

use faultline_sim::{NodeId, Span, Time};

use crate::message::Request;
use crate::status::{Anomaly, AnomalyKind, Misdirection};

/// How many of the first cases of each kind are kept, and how many of the latest.
const CASES_KEPT_PER_END: usize = 50;

#[derive(Clone, Default)]
pub(crate) struct Findings {
    pub lost: Cases,
    pub duplicates: Cases,
    pub stale: Cases,
    pub ghosts: Cases,
    /// How many writes each part has lost. Unlike the count of cases, these go down again if a
    /// write comes back.
    pub lost_by_part: Vec<u64>,
    pub own_writes_missed: u64,
    pub stale_age_max: Span,
    pub stale_age_sum: Span,
    pub confirmed_writes: u64,
    /// Confirmed writes for which no call led to a store, although the design has a database.
    pub unstored_writes: u64,
    /// Confirmed writes that went without an optional call to a database or a queue.
    pub writes_without_store: u64,
    /// Reads that consulted none of the stores to which their key's latest write had gone.
    pub misdirected_reads: u64,
    /// Misdirected reads whose own group of clients made the write.
    pub misdirected_own_reads: u64,
    pub first_misdirection: Option<Misdirection>,
    pub failovers: u64,
    /// This counter and those below it are described in [`Totals`](crate::status::Totals).
    pub degraded: u64,
    pub skipped_writes: u64,
    pub uncharged_payments: u64,
    pub charges: u64,
    pub duplicate_charges: u64,
    pub orphaned_charges: u64,
    /// The first orphaned payment, and the provider that charged it.
    pub first_orphan: Option<(Request, NodeId)>,
}

/// The anomalies of one kind.
#[derive(Clone, Default)]
pub(crate) struct Cases {
    pub count: u64,
    first: Vec<Anomaly>,
    latest: VecDeque<Anomaly>,
}

impl Cases {
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &Anomaly> {
        let surplus = self.latest.len().saturating_sub(CASES_KEPT_PER_END);
        self.first.iter().chain(self.latest.range(surplus..))
    }

    /// Like `iter`, but includes every case that was found at the latest moment.
    pub fn iter_all(&self) -> impl DoubleEndedIterator<Item = &Anomaly> {
        self.first.iter().chain(&self.latest)
    }
}

impl Findings {
    pub(super) fn new(parts: usize) -> Self {
        Self {
            lost_by_part: vec![0; parts],
            ..Self::default()
        }
    }

    pub(super) fn add(&mut self, at: Time, request: Request, machine: NodeId, kind: AnomalyKind) {
        let cases = match kind {
            AnomalyKind::Lost { .. } => &mut self.lost,
            AnomalyKind::Duplicate { .. } => &mut self.duplicates,
            AnomalyKind::Ghost { .. } => &mut self.ghosts,
            AnomalyKind::Stale { age, own, .. } => {
                self.own_writes_missed += u64::from(own);
                self.stale_age_max = self.stale_age_max.max(age);
                self.stale_age_sum += age;
                &mut self.stale
            }
        };
        let anomaly = Anomaly {
            index: cases.count,
            at,
            request,
            machine,
            kind,
        };
        cases.count += 1;
        if cases.first.len() < CASES_KEPT_PER_END {
            return cases.first.push(anomaly);
        }
        // Never evict a case from the current instant: a failover loses many writes at once, and a
        // replay must be able to find each of them.
        while cases.latest.len() >= CASES_KEPT_PER_END && cases.latest[0].at < at {
            cases.latest.pop_front();
        }
        cases.latest.push_back(anomaly);
    }

    pub(super) fn add_orphan(&mut self, payment: Request, provider: NodeId) {
        self.orphaned_charges += 1;
        self.first_orphan.get_or_insert((payment, provider));
    }

    pub fn lost_writes(&self) -> u64 {
        self.lost_by_part.iter().sum()
    }

    /// How many times a lost write has come back.
    pub fn recovered_writes(&self) -> u64 {
        self.lost.count - self.lost_writes()
    }

    pub fn kinds(&self) -> [&Cases; 4] {
        [&self.lost, &self.duplicates, &self.stale, &self.ghosts]
    }

    pub fn anomalies(&self) -> impl Iterator<Item = &Anomaly> {
        self.kinds().into_iter().flat_map(Cases::iter)
    }

    pub(super) fn size_bytes(&self) -> usize {
        self.kinds().into_iter().flat_map(Cases::iter_all).count() * size_of::<Anomaly>()
    }
}
