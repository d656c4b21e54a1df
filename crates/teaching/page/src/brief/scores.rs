//! A win beside par and the learner's earlier wins. The three measures are never added up.

use faultline_briefs::Score;
use faultline_systems::text::{grouped, listed};

use super::ActiveBrief;
use crate::goal::Author;

/// A row of the table of scores.
#[derive(Clone, Debug, PartialEq)]
pub struct ScoreRow {
    /// Whose score it is.
    pub name: String,
    /// Cost, tail latency and availability.
    pub figures: [String; 3],
    /// Which of them are at least as good as par.
    pub meets_par: [bool; 3],
    /// For an earlier win, what [restores](super::BriefMessage::Restore) it.
    pub index: Option<usize>,
}

impl ActiveBrief {
    /// The design on the stage if it has won, then par, then the other wins from the latest.
    pub fn scores(&self) -> Vec<ScoreRow> {
        let (par, score) = (self.brief.terms().par, self.score());
        let row = |name: &str, score: Score, index| ScoreRow {
            name: name.to_owned(),
            figures: [
                format!("${}", grouped(score.cost.into())),
                format!("{} ms", grouped(score.latency_ms as u64)),
                format!("{}%", score.availability),
            ],
            meets_par: score.matches(&par),
            index,
        };
        let mut rows = Vec::from_iter(score.map(|score| row("This design", score, None)));
        rows.push(ScoreRow {
            meets_par: [false; 3],
            ..row("Par", par, None)
        });
        let is_own_win = score.is_some() && self.author() == Author::Learner;
        for (index, (design, score)) in self.work.wins().iter().enumerate().rev() {
            if !is_own_win || design != self.studio.design() {
                rows.push(row(&format!("Attempt {}", index + 1), *score, Some(index)));
            }
        }
        rows
    }

    /// After the learner's own win, what is left to try for.
    pub fn invitation(&self) -> Option<String> {
        let score = self.score().filter(|_| self.author() == Author::Learner)?;
        let behind: Vec<_> = ["cheaper", "faster", "more available"]
            .into_iter()
            .zip(score.matches(&self.brief.terms().par))
            .filter_map(|(better, is_met)| (!is_met).then_some(better))
            .collect();
        Some(match behind.is_empty() {
            true => "You have reached par, our target, on all three. Can you improve on one, and at what price?".to_owned(),
            false => format!("Par is our target for each measure. Can you make your design {}?", listed(behind, "or")),
        })
    }

    fn score(&self) -> Option<Score> {
        self.report().filter(|report| report.is_won())?.score
    }
}
