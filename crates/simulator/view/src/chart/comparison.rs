//! Overlays on a chart: an earlier run in grey, and the cursor's position within a whole run.

use super::parts::{Join, Lane};
use super::{Bar, Chart, Line};
use crate::comparison::without_numbers;
use crate::panel::Tone;

const BEFORE_LABEL: &str = "Before";
const THIS_RUN_LABEL: &str = "This run";
/// With more grey lines than this, only the highest has a label.
const LABELLED_MAX: usize = 2;
/// If an earlier line's name is longer than this, only the highest grey line has a label. A long
/// name would move the labels to the key, where grey lines all look alike.
const NAME_CHARS_MAX: usize = 10;

impl Chart {
    /// Whether both charts plot the same quantities.
    pub(crate) fn is_comparable(&self, other: &Self) -> bool {
        self.y.has_same_quantity(&other.y) && self.x.has_same_quantity(&other.x)
    }

    /// Adds the data of a comparable chart in grey, and widens the axes to cover it.
    pub(crate) fn add_before(&mut self, before: &Self) {
        if self.bars.is_empty() {
            self.x.range = self.x.range.and(before.x_extent());
        }
        self.widen_to(before);
        let earlier = self.earlier_lines(before);
        // Name this run's only line too. If both lines ended at the same point, a lone "Before"
        // label would seem to belong to this run.
        if let ([line], [_]) = (&mut self.lines[..], &earlier[..])
            && line.label.is_empty()
        {
            THIS_RUN_LABEL.clone_into(&mut line.label);
        }
        self.lines.splice(..0, earlier);
        if before.bars != self.bars {
            let range = self.x_extent();
            let is_visible = |bar: &&Bar| range.contains(bar.from.midpoint(bar.to));
            self.bars_before = before.bars.iter().filter(is_visible).cloned().collect();
        }
        let counterparts = self.lanes.iter().map(|lane| self.counterpart(lane, before));
        let counterparts: Vec<Option<&Lane>> = counterparts.collect();
        for (lane, counterpart) in self.lanes.iter_mut().zip(counterparts) {
            // Show the earlier lane only if its states are unlabelled, because differently named
            // states would all look alike in grey.
            if let Some(other) = counterpart
                && other.states != lane.states
                && other.states.iter().all(|state| state.label.is_empty())
            {
                lane.before.clone_from(&other.states);
            }
        }
    }

    /// The lane of `before` that corresponds to `lane`: the one with the same label or, failing
    /// that, a label that differs only in its numbers. A match that is ambiguous in either chart
    /// does not count.
    fn counterpart<'a>(&self, lane: &Lane, before: &'a Self) -> Option<&'a Lane> {
        let only_match = |is_match: &dyn Fn(&Lane) -> bool| {
            let [current, earlier] = [self, before].map(|chart| {
                let lanes = chart.lanes.iter();
                lanes.filter(|other| is_match(other)).count()
            });
            let found = before.lanes.iter().find(|other| is_match(other));
            found.filter(|_| current == 1 && earlier == 1)
        };
        let stems = without_numbers(&lane.label);
        only_match(&|other| other.label == lane.label)
            .or_else(|| only_match(&|other| without_numbers(&other.label) == stems))
    }

    /// Grey versions of the lines of `before` that differ from this chart's.
    fn earlier_lines(&self, before: &Self) -> Vec<Line> {
        // Scatter series are included only if there are no joined lines, which they would clutter.
        // Failures are left out, because in grey they would look like successes.
        let is_joined = |line: &Line| !line.theory && line.join != Join::None;
        let is_scatter_only = !before.lines.iter().any(is_joined);
        let is_measured = |line: &&Line| {
            is_joined(line) || is_scatter_only && !line.theory && line.tone != Tone::Bad
        };
        let is_repeated = |line: &Line| {
            self.lines
                .iter()
                .any(|current| current.points == line.points)
        };
        let measured = before.lines.iter().filter(is_measured);
        let changed: Vec<&Line> = measured.clone().filter(|line| !is_repeated(line)).collect();
        let height = |line: &Line| line.end(self.x.range).map_or(f64::MIN, |(_, y)| y);
        let highest = changed
            .iter()
            .map(|line| height(line))
            .fold(f64::MIN, f64::max);
        let highest = changed.iter().position(|line| height(line) == highest);
        let is_long = |line: &&Line| line.label.chars().count() > NAME_CHARS_MAX;
        let has_one_label =
            is_scatter_only || changed.len() > LABELLED_MAX || changed.iter().any(is_long);
        let label = |index: usize, line: &Line| {
            if has_one_label {
                let is_labelled = Some(index) == highest;
                if is_labelled { BEFORE_LABEL } else { "" }.to_owned()
            } else if measured.clone().count() == 1 || line.label.is_empty() {
                BEFORE_LABEL.to_owned()
            } else {
                format!("{} before", line.label)
            }
        };
        let grey = |(index, line): (usize, &&Line)| Line {
            label: label(index, line),
            tone: Tone::Muted,
            points: line.points.clone(),
            join: line.join,
            dash: line.dash,
            is_before: true,
            ..Line::default()
        };
        changed.iter().enumerate().map(grey).collect()
    }

    /// Marks the cursor on a chart over time, and fades whatever comes after it.
    pub(crate) fn set_present(&mut self, seconds: f64) {
        let is_before_end = self.x.is_time && seconds < self.x.range.high;
        self.present = is_before_end.then_some(seconds);
    }
}
