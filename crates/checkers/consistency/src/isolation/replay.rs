//! Replays the transactions in a candidate order, to find a violation of the level: a read that
//! misses a later write or, under snapshot isolation, two concurrent writers of a key.

use crate::isolation::DependencyKind::{ReadWrite, WriteRead, WriteWrite};
use crate::isolation::Level;
use crate::isolation::graph::Rule;
use crate::isolation::order::Order;
use crate::isolation::rules::Points;
use crate::isolation::versions::{Read, Reading};

/// The state after replaying a prefix of an order, which has no violation.
pub struct Replay<'a> {
    reading: &'a Reading,
    level: Level,
    points: Points,
    /// How many points have run.
    replayed: usize,
    /// The transactions that have written each key so far, in order.
    writers_so_far: Vec<Vec<usize>>,
    /// The number of points, reads and writers visited, for the work budget.
    pub work: usize,
}

impl<'a> Replay<'a> {
    pub fn new(reading: &'a Reading, level: Level) -> Self {
        Self {
            reading,
            level,
            points: Points::new(level),
            replayed: 0,
            writers_so_far: vec![vec![reading.committed.len()]; reading.writers.len()],
            work: 0,
        }
    }

    /// The point that runs next, unless all have run.
    pub fn next(&self, order: &Order) -> Option<usize> {
        order.points.get(self.replayed).copied()
    }

    /// Runs the next point. On a violation, the error lists the repairs: rules that this order
    /// breaks, at least one of which holds in every allowed order.
    pub fn step(&mut self, order: &Order) -> Result<(), Vec<Rule>> {
        self.work += 1;
        let point = order.points[self.replayed];
        let transaction = self.points.transaction(point);
        if point == self.points.begin(transaction) {
            for read in self.reading.reads_of(transaction) {
                self.check_read(read, order)?;
            }
        }
        let keys = self.keys_written_at(point);
        if self.level == Level::SnapshotIsolation {
            for key in keys {
                self.check_write(*key, transaction, order)?;
            }
        }
        for key in keys {
            self.writers_so_far[*key].push(transaction);
        }
        self.replayed += 1;
        Ok(())
    }

    /// Undoes the replay of `point` and everything after it, so that the order can change from
    /// there.
    pub fn rewind(&mut self, point: usize, order: &Order) {
        while self.replayed > order.places[point] {
            self.replayed -= 1;
            for key in self.keys_written_at(order.points[self.replayed]) {
                self.writers_so_far[*key].pop();
            }
        }
    }

    fn keys_written_at(&self, point: usize) -> &'a [usize] {
        let transaction = self.points.transaction(point);
        match self.reading.keys_written.get(transaction) {
            Some(keys) if point == self.points.commit(transaction) => keys,
            _ => &[],
        }
    }

    /// Checks that a read is valid here: the key's latest writer must be one of the read's possible
    /// sources. Under read committed, any earlier writer will do.
    fn check_read(&mut self, read: &Read, order: &Order) -> Result<(), Vec<Rule>> {
        self.work += 1;
        let points = self.points;
        let writers_so_far = &self.writers_so_far[read.key];
        let is_source = |writer: &usize| read.from.binary_search(writer).is_ok();
        if writers_so_far.last().is_some_and(is_source) {
            return Ok(());
        }
        self.work += read.from.len();
        let why = |kind| Some((kind, Some(read.key)));
        let read_dependency = |writer: &usize| points.rule(*writer, read.reader, why(WriteRead));
        let commit_position = |writer: &usize| order.places[points.commit(*writer)];
        let earlier = read
            .from
            .iter()
            .map(commit_position)
            .filter(|at| *at < self.replayed);
        let Some(latest) = earlier.max() else {
            return Err(read.from.iter().map(read_dependency).collect());
        };
        if self.level == Level::ReadCommitted {
            return Ok(());
        }
        let overwriter = writers_so_far
            [writers_so_far.partition_point(|writer| commit_position(writer) <= latest)];
        let mut repairs = vec![Rule {
            before: points.begin(read.reader),
            after: points.commit(overwriter),
            why: why(ReadWrite),
        }];
        let initial = self.reading.committed.len();
        let writers = read.from.iter().filter(|writer| **writer != initial);
        repairs.extend(writers.map(|writer| {
            if commit_position(writer) <= latest {
                points.rule(overwriter, *writer, why(WriteWrite))
            } else {
                read_dependency(writer)
            }
        }));
        Err(repairs)
    }

    /// Checks for a write conflict under snapshot isolation: the key's previous writer must have
    /// committed before this writer began.
    fn check_write(&self, key: usize, writer: usize, order: &Order) -> Result<(), Vec<Rule>> {
        let rule = |first, second| {
            self.points
                .rule(first, second, Some((WriteWrite, Some(key))))
        };
        match self.writers_so_far[key].last() {
            Some(&last) if !order.keeps(&rule(last, writer)) => {
                Err(vec![rule(last, writer), rule(writer, last)])
            }
            _ => Ok(()),
        }
    }
}
