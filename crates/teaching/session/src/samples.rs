//! The numbers of a run over time, for charts and tables.
//!
//! A lab knows its metrics only at its cursor. [`Samples`] incrementally plays copies of a
//! session's runs and records their metrics at even intervals. When the run changes, the samples
//! from before the change are kept.

use faultline_run::Run;
use faultline_run::outcome::Number;
use faultline_sim::{Span, Time};
use faultline_systems::{Lab, Metrics};
use faultline_view::Label;

use crate::Session;
use crate::early_end::{self, metrics_and_end};

/// The cost of reading the metrics once, measured in simulated events.
pub const SAMPLE_EVENTS: u64 = 20;

/// Sampled metrics: a row for every pane at every sample time, and a column for every metric.
#[derive(Clone, Debug, Default)]
pub struct Table {
    /// The column names, in the order in which they were first seen.
    names: Vec<Label>,
    /// Indices into `names` in display order: the registry's, with each new column after its
    /// predecessor.
    order: Vec<usize>,
    rows: Vec<Row>,
    cells: usize,
}

/// A pane's numbers at a moment.
#[derive(Clone, Debug)]
pub struct Row {
    /// The time of the sample.
    pub at: Time,
    /// The pane's index.
    pub pane: usize,
    /// The values, indexed like the table's `names`.
    cells: Vec<Option<Number>>,
}

/// A column of a [`Table`].
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Column(usize);

impl Table {
    /// The columns in the registry's order. A node that joins adds columns, so the list may grow.
    pub fn columns(&self) -> impl Iterator<Item = (Column, &Label)> {
        self.order.iter().map(|&id| (Column(id), &self.names[id]))
    }

    /// The rows, by time and then by pane.
    pub fn rows(&self) -> &[Row] {
        &self.rows
    }

    /// When a pane's run ended early, if it had by its latest row.
    pub fn early_end(&self, pane: usize) -> Option<Time> {
        let (column, _) = self
            .columns()
            .find(|(_, name)| &***name == early_end::TIME_METRIC)?;
        let row = self.rows.iter().rfind(|row| row.pane == pane)?;
        Some(Time::from_nanos((row.number(column)?.value() * 1e6) as u64))
    }

    /// The total number of cells, including empty ones.
    pub fn cells(&self) -> usize {
        self.cells
    }

    /// Adds the numbers of a pane at a moment.
    pub fn add(&mut self, at: Time, pane: usize, metrics: &Metrics) {
        let numbers = metrics
            .iter()
            .filter_map(|(name, value)| Some((name, Number::of(value)?)));
        self.add_row(at, pane, numbers);
    }

    fn add_row<'a>(
        &mut self,
        at: Time,
        pane: usize,
        numbers: impl Iterator<Item = (&'a Label, Number)>,
    ) {
        let mut cells = vec![None; self.names.len()];
        // The expected position in `order` of the next metric's column. It is right unless the
        // metric is new or the metrics have been reordered.
        let mut expected = 0;
        for (name, number) in numbers {
            let has_name = |id: &usize| self.names[*id] == *name;
            let found = if self.order.get(expected).is_some_and(has_name) {
                Some(expected)
            } else {
                self.order.iter().position(has_name)
            };
            let position = found.unwrap_or_else(|| {
                self.order.insert(expected, self.names.len());
                self.names.push(Label::clone(name));
                cells.push(None);
                expected
            });
            cells[self.order[position]] = Some(number);
            expected = position + 1;
        }
        self.cells += cells.len();
        self.rows.push(Row { at, pane, cells });
    }

    /// Drops the rows at or after `from`, and any columns that are then empty.
    fn truncate(&mut self, from: Time) {
        let kept_rows = self.rows.partition_point(|row| row.at < from);
        if kept_rows == self.rows.len() {
            return;
        }
        let old = std::mem::take(self);
        for row in &old.rows[..kept_rows] {
            let numbers = old
                .columns()
                .filter_map(|(column, name)| Some((name, row.number(column)?)));
            self.add_row(row.at, row.pane, numbers);
        }
    }
}

impl Row {
    /// The number in a column; none where the run had no such metric then.
    pub fn number(&self, column: Column) -> Option<Number> {
        self.cells.get(column.0).copied().flatten()
    }
}

/// The metrics of all panes of a session, at even intervals from the start of the run on.
pub struct Samples {
    /// The run being sampled; its cursor is ignored.
    run: Run,
    panes: Vec<Lab>,
    every: Span,
    /// The next moment to sample.
    next: Time,
    table: Table,
}

impl Samples {
    /// Begins with copies of a session's runs; nothing is sampled yet.
    pub fn new(session: &Session, every: Span) -> Self {
        Self {
            run: session.edits(),
            ..Self::of_labs(copies(session), every)
        }
    }

    /// Begins with runs that need not belong to one session.
    pub fn of_labs(panes: Vec<Lab>, every: Span) -> Self {
        Self {
            run: Run::default(),
            panes,
            every: every.max(Span::from_nanos(1)),
            next: Time::ZERO,
            table: Table::default(),
        }
    }

    /// The shortest round interval (1, 2 or 5 times a power of ten) that divides `length` into at
    /// most `rows` intervals.
    pub fn interval(length: Span, rows: u64) -> Span {
        let min_nanos = length.as_nanos().div_ceil(rows.max(1)).max(1);
        let mut unit = 1_u64;
        loop {
            let fits = [1, 2, 5].map(|count| unit.saturating_mul(count));
            if let Some(nanos) = fits.into_iter().find(|nanos| *nanos >= min_nanos) {
                return Span::from_nanos(nanos);
            }
            unit = unit.saturating_mul(10);
        }
    }

    /// How far apart the samples are.
    pub fn every(&self) -> Span {
        self.every
    }

    /// The samples so far.
    pub fn table(&self) -> &Table {
        &self.table
    }

    /// Takes the samples, leaving an empty table.
    pub fn take_table(&mut self) -> Table {
        std::mem::take(&mut self.table)
    }

    /// The next moment to sample.
    pub fn next(&self) -> Time {
        self.next
    }

    /// Adopts the session's changes, keeping the rows before the first of them. Returns whether
    /// anything changed.
    pub fn follow(&mut self, session: &Session) -> bool {
        let run = session.edits();
        let Some(from) = first_difference(&self.run, &run) else {
            return false;
        };
        self.table.truncate(from);
        if from < self.next {
            let every = self.every.as_nanos();
            let count = from.as_nanos().div_ceil(every);
            self.next = Time::from_nanos(count * every);
        }
        self.panes = copies(session);
        self.run = run;
        true
    }

    /// Continues sampling up to `until`, within a budget of about `max_events`. Returns whether it
    /// got there.
    pub fn step(&mut self, until: Time, max_events: u64) -> bool {
        let mut left = max_events.max(1);
        while self.next <= until {
            if left == 0 || !seek_all(&mut self.panes, self.next, &mut left) {
                return false;
            }
            for (index, pane) in self.panes.iter().enumerate() {
                self.table.add(self.next, index, &metrics_and_end(pane));
                left = left.saturating_sub(SAMPLE_EVENTS);
            }
            self.next += self.every;
        }
        true
    }
}

/// Moves all runs to a moment; false when `left` events were not enough.
pub fn seek_all(panes: &mut [Lab], to: Time, left: &mut u64) -> bool {
    for pane in panes {
        let progress = pane.seek(to, (*left).max(1));
        *left = left.saturating_sub(progress.events);
        if !progress.reached {
            return false;
        }
    }
    true
}

fn copies(session: &Session) -> Vec<Lab> {
    let panes = 0..session.pane_count();
    panes.map(|pane| session.lab(pane).untraced()).collect()
}

/// The earliest time at which two runs may differ; none if they are the same.
pub fn first_difference(old: &Run, new: &Run) -> Option<Time> {
    let start = |run: &Run| Run {
        commands: Vec::new(),
        at: 0,
        steps: 0,
        step: String::new(),
        ..run.clone()
    };
    if start(old) != start(new) {
        return Some(Time::ZERO);
    }
    let mut pairs = old.commands.iter().zip(&new.commands);
    let same = pairs.by_ref().take_while(|(old, new)| old == new).count();
    let others = [old, new].map(|run| run.commands.get(same).map(|command| command.at));
    others.into_iter().flatten().min().map(Time::from_nanos)
}

#[cfg(test)]
mod tests {
    use faultline_systems::MetricValue;

    use super::*;
    use faultline_run::TimedCommand;

    fn metrics(list: &[(&str, i64)]) -> Metrics {
        list.iter()
            .map(|(name, count)| ((*name).into(), MetricValue::Int(*count)))
            .collect()
    }

    fn names(table: &Table) -> Vec<&str> {
        table.columns().map(|(_, name)| &**name).collect()
    }

    fn numbers(table: &Table) -> Vec<Vec<Option<Number>>> {
        let cells = |row: &Row| {
            table
                .columns()
                .map(|(column, _)| row.number(column))
                .collect()
        };
        table.rows().iter().map(cells).collect()
    }

    #[test]
    fn a_late_column_is_inserted_in_order_and_removed_when_empty() {
        let mut table = Table::default();
        let at = Time::from_millis;
        table.add(at(0), 0, &metrics(&[("a", 1), ("b.1", 2), ("c", 3)]));
        let joined = metrics(&[("a", 4), ("b.1", 5), ("b.2", 6), ("c", 7)]);
        table.add(at(1), 0, &joined);
        let mut text = metrics(&[("a", 8)]);
        text.push(("c".into(), MetricValue::Text("none".into())));
        table.add(at(2), 0, &text);
        assert_eq!(names(&table), ["a", "b.1", "b.2", "c"]);
        let int = |count| Some(Number::Int(count));
        assert_eq!(
            numbers(&table),
            [
                [int(1), int(2), None, int(3)],
                [int(4), int(5), int(6), int(7)],
                [int(8), None, None, None]
            ]
        );
        table.truncate(at(1));
        assert_eq!(names(&table), ["a", "b.1", "c"]);
        assert_eq!(numbers(&table), [[int(1), int(2), int(3)]]);
        assert_eq!(table.cells(), 3);
    }

    #[test]
    fn intervals_are_round_and_make_few_enough_rows() {
        for (seconds, rows, text) in [
            (30, 300, "100ms"),
            (10, 300, "50ms"),
            (60, 300, "200ms"),
            (1, 1, "1s"),
            (3, 1, "5s"),
        ] {
            let every = Samples::interval(Span::from_secs(seconds), rows);
            assert_eq!(every, text.parse().expect("a span"));
        }
        assert_eq!(Samples::interval(Span::ZERO, 300), Span::from_nanos(1));
    }

    #[test]
    fn runs_diverge_at_their_first_differing_command() {
        let run = |commands: &[(u64, &str)]| Run {
            commands: commands
                .iter()
                .map(|(at, text)| TimedCommand::new(*at, *text))
                .collect(),
            ..Run::default()
        };
        let old = run(&[(5, "crash 1"), (9, "restart 1")]);
        let from = |new: &Run| first_difference(&old, new).map(Time::as_nanos);
        assert_eq!(from(&old), None);
        assert_eq!(from(&run(&[(5, "crash 1")])), Some(9));
        assert_eq!(from(&run(&[(5, "crash 1"), (7, "heal")])), Some(7));
        assert_eq!(
            from(&run(&[(2, "heal"), (5, "crash 1"), (9, "restart 1")])),
            Some(2)
        );
        assert_eq!(
            from(&Run {
                at: 7,
                ..old.clone()
            }),
            None
        );
        assert_eq!(
            from(&Run {
                seed: 7,
                ..old.clone()
            }),
            Some(0)
        );
    }
}
