//! A learner's recent programs and their scores, kept for comparison.

use faultline_runtime::{Lab, MetricValue};
use serde::{Deserialize, Serialize};

use crate::format::storage;

/// How many designs are kept: the latest ones, and the best.
const MAX_DESIGNS: usize = 6;

/// A program and its results.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct Design {
    /// The program.
    pub code: String,
    /// The metrics by which designs are compared, in the system's order.
    pub figures: Vec<f64>,
}

/// The last designs, the oldest first.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct Designs(pub Vec<Design>);

/// A run's values of the metrics that its system
/// [compares](faultline_runtime::SystemInfo::compares).
pub fn figures(lab: &Lab) -> Vec<f64> {
    let metrics = lab.metrics();
    let value = |name: &&str| {
        let found = metrics.iter().find(|(known, _)| **known == **name);
        match found {
            Some((_, MetricValue::Int(value))) => *value as f64,
            Some((_, MetricValue::Float(value))) => *value,
            _ => 0.0,
        }
    };
    lab.info().compares.iter().map(value).collect()
}

impl Design {
    /// A sort key, in which higher is better.
    fn rank(&self) -> (f64, f64) {
        let figure = |index| self.figures.get(index).copied().unwrap_or(0.0);
        (figure(0), -figure(1))
    }
}

impl Designs {
    /// Parses the output of [`Designs::to_text`].
    pub fn from_text(text: &str) -> Option<Self> {
        let design = |stored: storage::Design| Design {
            code: stored.code,
            figures: stored
                .figures
                .into_iter()
                .map(Option::unwrap_or_default)
                .collect(),
        };
        Some(Self(storage::read(text)?.into_iter().map(design).collect()))
    }

    /// Serialises the designs for browser storage.
    pub fn to_text(&self) -> String {
        storage::write(self.0.iter().map(|design| storage::Design {
            version: storage::Version,
            code: design.code.clone(),
            figures: design.figures.iter().copied().map(Some).collect(),
        }))
    }

    /// Index of the best design: the one with the highest first metric, which must be above 0. Ties
    /// go to the lowest second metric, and then to the oldest design.
    pub fn best(&self) -> Option<usize> {
        let indexes = (0..self.0.len()).filter(|index| self.0[*index].rank().0 > 0.0);
        indexes.reduce(|best, index| {
            if self.0[index].rank() > self.0[best].rank() {
                index
            } else {
                best
            }
        })
    }

    /// Adds a design, replacing any with the same code unless that scored better. If the list is
    /// full, the oldest design other than the best is evicted.
    pub fn add(&mut self, design: Design) {
        self.0.retain(|stored_design| {
            stored_design.code.trim() != design.code.trim() || stored_design.rank() > design.rank()
        });
        self.0.push(design);
        if self.0.len() > MAX_DESIGNS {
            let oldest = usize::from(self.best() == Some(0));
            self.0.remove(oldest);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn eviction_spares_the_best_and_the_latest_designs() {
        let mut designs = Designs::default();
        for (code, score) in (0..9).zip([1.0, 9.0, 2.0, 3.0, 4.0, 5.0, 6.0, 7.0, 9.0]) {
            let code = format!("{code}");
            let figures = vec![score];
            designs.add(Design { code, figures });
        }
        let codes: Vec<_> = designs
            .0
            .iter()
            .map(|stored_design| &*stored_design.code)
            .collect();
        assert_eq!(codes, ["1", "4", "5", "6", "7", "8"]);
        assert_eq!(designs.best(), Some(0), "a tie goes to the oldest");
        assert_eq!(
            Designs::from_text(&designs.to_text()),
            Some(designs.clone())
        );
        designs.add(Design {
            code: "4 ".into(),
            figures: vec![4.0],
        });
        assert_eq!(designs.0.len(), 6, "the same program is kept once");
        designs.add(Design {
            code: "1".into(),
            figures: vec![0.0],
        });
        assert_eq!(
            designs.0[0].figures,
            [9.0],
            "a worse run does not replace the best"
        );
    }
}
