//! The search for an order of the transactions that a level allows.
//!
//! It begins with the order of their ends, as far as known rules allow, and looks for what a level forbids there: a read that
//! passes over a later write, or, under snapshot isolation, two writers of a key at the same time.
//! There are few ways to repair that, each of them a rule "this before that". Often all but one
//! contradict the rules that are known already. Where several are left, the search tries one after
//! another. So it follows all orders that matter, and no others.

use crate::order::{Order, Rule};
use crate::rules::{Points, known, times};
use crate::versions::{Read, Reading};
use crate::{Anomaly, Dependency, DependencyKind, Level, Transaction};

/// How much work there is between two questions whether to go on: a few milliseconds.
const WORK_AT_ONCE: usize = 1 << 20;

/// Says when to give up.
pub struct Budget<'a> {
    go_on: &'a mut dyn FnMut() -> bool,
    work: usize,
    pub is_over: bool,
}

impl<'a> Budget<'a> {
    pub fn new(go_on: &'a mut dyn FnMut() -> bool) -> Self {
        Self {
            go_on,
            work: 0,
            is_over: false,
        }
    }

    pub fn spend(&mut self, work: usize) {
        self.work += work;
        if self.work >= WORK_AT_ONCE && !self.is_over {
            self.work = 0;
            self.is_over = !(self.go_on)();
        }
    }
}

/// What came of a search.
pub enum Found {
    /// The level allows the history.
    Order,
    /// It does not.
    Nothing(Anomaly),
    GaveUp,
}

/// What a level asks of an order.
#[derive(Clone, Copy)]
enum Claim<'a> {
    /// The last to write before this read is one of those who may have written what was read.
    Read(&'a Read),
    /// The last to write the key before this writer had committed when this one began.
    Write { key: usize, writer: usize },
}

/// Rules by which a claim holds.
type Repair = Vec<Rule>;

/// How an order stands.
enum State {
    /// All claims hold.
    Allowed,
    /// A claim cannot hold: this rule would close a cycle, and so would others.
    Broken(Rule),
    /// A claim does not hold. Each of these repairs may lead to an order that is allowed, and
    /// nothing else can.
    Open(Vec<Repair>),
    GaveUp,
}

/// Searches for an order that a level allows, and gives up after this much work.
pub fn search(
    transactions: &[Transaction],
    reading: &Reading,
    level: Level,
    work_max: usize,
    budget: &mut Budget,
) -> Found {
    let rules = known(transactions, reading, level);
    let times = times(Points::new(level), transactions);
    let mut search = Search::new(reading, level, Order::new(&times, &rules));
    for rule in rules {
        let work = search.order.work;
        if !search.order.add(rule) {
            return Found::Nothing(search.cycle(rule));
        }
        budget.spend(1 + search.order.work - work);
        if budget.is_over {
            return Found::GaveUp;
        }
    }
    let mut first_cycle = None;
    let mut decisions: Vec<(usize, Vec<Repair>)> = Vec::new();
    loop {
        match search.look(work_max, budget) {
            State::GaveUp => return Found::GaveUp,
            State::Allowed => return Found::Order,
            State::Broken(rule) => {
                first_cycle.get_or_insert_with(|| search.cycle(rule));
            }
            State::Open(repairs) => decisions.push((search.order.len(), repairs)),
        }
        // The next repair that does not contradict what was decided before.
        loop {
            let Some((len, repairs)) = decisions.last_mut() else {
                return Found::Nothing(first_cycle.expect("an order was broken"));
            };
            search.order.truncate(*len);
            match repairs.pop().map(|repair| search.add(&repair)) {
                None => drop(decisions.pop()),
                Some(Ok(())) => break,
                Some(Err(rule)) => {
                    first_cycle.get_or_insert_with(|| search.cycle(rule));
                }
            }
        }
    }
}

struct Search<'a> {
    reading: &'a Reading,
    points: Points,
    claims: Vec<Claim<'a>>,
    /// Whether it matters that a later write hides what was read.
    hides: bool,
    order: Order,
    /// How many writers were looked at.
    work: usize,
}

impl<'a> Search<'a> {
    fn new(reading: &'a Reading, level: Level, order: Order) -> Self {
        let points = Points::new(level);
        let mut claims: Vec<Claim> = reading.reads.iter().map(Claim::Read).collect();
        if level == Level::SnapshotIsolation {
            for (key, writers) in reading.writers.iter().enumerate() {
                let writers = writers.all.iter();
                claims.extend(writers.map(|&writer| Claim::Write { key, writer }));
            }
        }
        Self {
            reading,
            points,
            claims,
            hides: level != Level::ReadCommitted,
            order,
            work: 0,
        }
    }

    /// Adds rules, up to the first that contradicts the others.
    fn add(&mut self, rules: &[Rule]) -> Result<(), Rule> {
        match rules.iter().find(|rule| !self.order.add(**rule)) {
            Some(rule) => Err(*rule),
            None => Ok(()),
        }
    }

    /// Repairs the order wherever there is only one way to do so, and says how it stands then.
    fn look(&mut self, work_max: usize, budget: &mut Budget) -> State {
        loop {
            let mut open: Option<Vec<Repair>> = None;
            let rules = self.order.len();
            for at in 0..self.claims.len() {
                let work = self.work + self.order.work;
                let repairs = match self.claims[at] {
                    Claim::Read(read) => self.repair_read(read),
                    Claim::Write { key, writer } => self.repair_write(key, writer),
                };
                let first = repairs.first().map(|repair| repair[0]);
                let is_possible =
                    |repair: &Repair| repair.iter().all(|rule| self.order.allows(rule));
                let mut repairs: Vec<Repair> = repairs.into_iter().filter(is_possible).collect();
                match (first, repairs.len()) {
                    (None, _) => {}
                    (Some(rule), 0) => return State::Broken(rule),
                    (_, 1) => {
                        if let Err(rule) = self.add(&repairs.remove(0)) {
                            return State::Broken(rule);
                        }
                    }
                    (_, ways) => {
                        if open.as_ref().is_none_or(|open| ways < open.len()) {
                            open = Some(repairs);
                        }
                    }
                }
                let done = self.work + self.order.work;
                budget.spend(done - work);
                if budget.is_over || done > work_max {
                    return State::GaveUp;
                }
            }
            if self.order.len() == rules {
                return open.map_or(State::Allowed, State::Open);
            }
        }
    }

    /// The last to write a key before this point, apart from one transaction.
    fn last_before(&mut self, point: usize, key: usize, but: usize) -> Option<usize> {
        let writers = &self.reading.writers[key].all;
        self.work += writers.len();
        let place = |writer: &usize| self.order.place(self.points.commit(*writer));
        let before = |writer: &usize| *writer != but && place(writer) < self.order.place(point);
        writers.iter().copied().filter(before).max_by_key(place)
    }

    /// What can be done if a read comes too early or too late; nothing if it does not.
    fn repair_read(&mut self, read: &Read) -> Vec<Repair> {
        let Read {
            reader,
            key,
            ref from,
        } = *read;
        let (points, begin) = (self.points, self.points.begin(reader));
        let why = |kind| Some((kind, Some(key)));
        let seen = |writer| points.rule(writer, reader, why(DependencyKind::WriteRead));
        if !self.hides {
            let is_before =
                |writer: &usize| self.order.place(points.commit(*writer)) < self.order.place(begin);
            return match from.iter().any(is_before) {
                true => Vec::new(),
                false => from.iter().map(|writer| vec![seen(*writer)]).collect(),
            };
        }
        let initial = self.reading.committed.len();
        let last = self.last_before(begin, key, reader).unwrap_or(initial);
        if from.contains(&last) {
            return Vec::new();
        }
        let mut repairs = Vec::new();
        if last != initial {
            repairs.push(vec![Rule {
                before: begin,
                after: points.commit(last),
                why: why(DependencyKind::ReadWrite),
            }]);
        }
        let later = from.iter().filter(|writer| **writer != initial);
        repairs.extend(later.map(|writer| {
            let hidden = points.rule(last, *writer, why(DependencyKind::WriteWrite));
            vec![hidden, seen(*writer)]
        }));
        repairs
    }

    /// What can be done if a writer began before the last one had committed.
    fn repair_write(&mut self, key: usize, writer: usize) -> Vec<Repair> {
        let points = self.points;
        let last = self.last_before(points.commit(writer), key, writer);
        let place = |point| self.order.place(point);
        let Some(last) =
            last.filter(|last| place(points.commit(*last)) > place(points.begin(writer)))
        else {
            return Vec::new();
        };
        let rule = |first, second| {
            let why = Some((DependencyKind::WriteWrite, Some(key)));
            vec![points.rule(first, second, why)]
        };
        vec![rule(last, writer), rule(writer, last)]
    }

    /// The transactions of the cycle that a rule would close.
    fn cycle(&self, rule: Rule) -> Anomaly {
        let cycle = self.order.cycle(rule).into_iter();
        let dependencies = cycle.filter_map(|rule| {
            let (kind, key) = rule.why?;
            Some(Dependency {
                first: self.points.transaction(rule.before),
                kind,
                key: key.map(|key| self.reading.writers[key].key.clone()),
            })
        });
        Anomaly::Cycle(dependencies.collect())
    }
}
