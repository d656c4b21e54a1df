//! How the figures of two panes differ.

use faultline_systems::{MetricValue, Metrics};
use faultline_view::Label;

use crate::Session;

/// A metric in both panes of a comparison.
#[derive(Clone, Debug, PartialEq)]
pub struct Difference {
    /// Its public name.
    pub name: Label,
    /// Its unit; empty for a count.
    pub unit: &'static str,
    /// Its value in the first pane; none where that has no such metric.
    pub first: Option<MetricValue>,
    /// Its value in the second pane.
    pub second: Option<MetricValue>,
    /// The second value minus the first; none if either is not a number, or was cut short by
    /// an [early end](faultline_systems::Lab::early_end).
    pub by: Option<MetricValue>,
}

impl Session {
    /// Every metric of the first two panes at the cursor, in the registry's order; empty where
    /// there is one pane.
    pub fn differences(&self) -> Vec<Difference> {
        let [first, second, ..] = &self.panes[..] else {
            return Vec::new();
        };
        let ends = [first, second].map(|pane| pane.lab.early_end());
        let is_complete = |name: &str| !ends.iter().flatten().any(|end| end.cuts_short(name));
        let first = first.lab.metrics();
        let second = second.lab.metrics();
        let value_of = |metrics: &Metrics, hint: usize, name: &Label| {
            let here = metrics.get(hint).filter(|(other, _)| other == name);
            let found = here.or_else(|| metrics.iter().find(|(other, _)| other == name));
            found.map(|(_, value)| value.clone())
        };
        // A metric that only the second pane has goes after its predecessor in that pane.
        let mut names: Vec<&Label> = first.iter().map(|(name, _)| name).collect();
        let mut next = 0;
        for (name, _) in &second {
            // There may be thousands of metrics, and most are in the same order in both panes.
            let here = names.get(next).is_some_and(|other| *other == name);
            let found = || names.iter().position(|other| *other == name);
            match here.then_some(next).or_else(found) {
                Some(index) => next = index + 1,
                None => {
                    names.insert(next, name);
                    next += 1;
                }
            }
        }
        let specs = self.setup.info.metrics;
        names
            .into_iter()
            .enumerate()
            .map(|(hint, name)| {
                let spec = specs.iter().find(|spec| spec.describes(name));
                let first = value_of(&first, hint, name);
                let second = value_of(&second, hint, name);
                Difference {
                    name: name.clone(),
                    unit: spec.map_or("", |spec| spec.unit),
                    by: first
                        .as_ref()
                        .zip(second.as_ref())
                        .and_then(subtract)
                        .filter(|_| is_complete(name)),
                    first,
                    second,
                }
            })
            .collect()
    }
}

fn subtract(values: (&MetricValue, &MetricValue)) -> Option<MetricValue> {
    use MetricValue::{Float, Int};
    let measure = |value: &MetricValue| match value {
        Int(count) => Some(*count as f64),
        Float(measure) => Some(*measure),
        MetricValue::Text(_) => None,
    };
    match values {
        (Int(first), Int(second)) => second.checked_sub(*first).map(Int),
        (first, second) => Some(Float(measure(second)? - measure(first)?)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_numeric_metrics_have_a_difference() {
        use MetricValue::{Float, Int, Text};
        assert_eq!(subtract((&Int(3), &Int(1))), Some(Int(-2)));
        assert_eq!(subtract((&Int(3), &Float(3.5))), Some(Float(0.5)));
        assert_eq!(subtract((&Int(i64::MIN), &Int(1))), None);
        assert_eq!(subtract((&Int(3), &Text("A".into()))), None);
    }
}
