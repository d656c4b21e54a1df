//! The playground's text: titles, formatted figures and the verdict.

use faultline_run::ProgramError;
use faultline_systems::sharding::quality::{NodeChange, Spread, Verdict};
use faultline_systems::text::{counted, grouped, listed, shortened};

use super::Playground;
use crate::results::{Input, LABEL_FALLBACK, Results};
use crate::{Function, Tab};

/// The headings of [`Playground::scores`].
pub const SCORE_COLUMNS: [&str; 4] = [
    "fullest node, ring",
    "fullest node, modulo",
    "collisions",
    "biased bit pairs",
];

const LEARNER_HASH_NAME: &str = "your hash";

/// A number with its judgement.
#[derive(Debug, PartialEq)]
pub struct Figure {
    /// The number.
    pub value: String,
    /// Context for reading the number; may be empty.
    pub remark: String,
    /// Whether it is worse than chance explains.
    pub is_bad: bool,
}

impl Playground {
    /// A function's name in the menu of hashes to compare with.
    pub fn name(&self, function: &Function) -> String {
        match function {
            Function::Known(hash) => hash.title().to_owned(),
            Function::Program(code) => format!("Your {}", self.version(code).unwrap_or_default()),
        }
    }

    /// As in "version 2" or "version 1 (FNV-1a)", once a program has hashed the keys.
    pub fn version(&self, code: &str) -> Option<String> {
        let index = self
            .versions
            .iter()
            .position(|version| **version == *code)?;
        let known = Function::Program(code.into()).built_in();
        let known = known.map(|hash| format!(" ({})", hash.title()));
        Some(format!(
            "version {}{}",
            index + 1,
            known.unwrap_or_default()
        ))
    }

    /// The title of the row at an index.
    pub fn title(&self, row: usize) -> String {
        if row == 0 {
            "Your hash".to_owned()
        } else {
            self.name(&self.rows[row].function)
        }
    }

    /// As in "node D has just joined".
    pub fn last_change(&self) -> String {
        let NodeChange { before, after } = self.setup.change;
        let [first, last] = [before.min(after), before.max(after) - 1].map(NodeChange::letter);
        let verb = if after > before { "joined" } else { "left" };
        match before.abs_diff(after) {
            1 => format!("node {first} has just {verb}"),
            2 => format!("nodes {first} and {last} have just {verb}"),
            _ => format!("nodes {first} to {last} have just {verb}"),
        }
    }

    /// The shares of the keys that moved, on a ring and with modulo hashing. A bad hash can move
    /// few keys by putting most on one node, so the remark says when the load is uneven.
    pub fn moved(&self, row: &Results) -> Option<[Figure; 2]> {
        let rebalance = row.rebalance.as_ref()?;
        let figure = |moved: usize, strategy: &str, spread: &Spread| {
            let (node, load) = spread.fullest();
            let caveat = if spread.is_good() {
                String::new()
            } else if load == spread.total() {
                format!(", but {node} has every key")
            } else {
                ", but the load is uneven".to_owned()
            };
            Figure {
                value: format!("{:.1}%", moved as f64 * 100.0 / self.keys().len() as f64),
                remark: format!("moved {strategy}{caveat}"),
                is_bad: !spread.is_good(),
            }
        };
        Some([
            figure(rebalance.moved_on_ring, "on a ring", &rebalance.ring),
            figure(
                rebalance.moved_with_modulo,
                "with modulo",
                &rebalance.modulo,
            ),
        ])
    }

    /// A row of the scoreboard, as far as it is known.
    pub fn scores(&self, row: &Results) -> [Option<Figure>; 4] {
        let figure = |value: String, is_good: bool| Figure {
            value,
            remark: String::new(),
            is_bad: !is_good,
        };
        let load = |spread: &Spread| {
            let mut figure = figure(format!("{:.2}×", spread.max_over_mean()), spread.is_good());
            if figure.is_bad && !spread.is_overloaded() {
                figure.remark = format!(
                    "emptiest {:.2}×",
                    f64::from(spread.emptiest().1) / spread.fair
                );
            }
            figure
        };
        [
            row.rebalance
                .as_ref()
                .map(|rebalance| load(&rebalance.ring)),
            row.rebalance
                .as_ref()
                .map(|rebalance| load(&rebalance.modulo)),
            row.collisions
                .as_ref()
                .map(|collisions| figure(grouped(collisions.count as u64), collisions.is_good())),
            row.avalanche.as_ref().map(|avalanche| {
                let mut figure = figure(avalanche.percent_biased(), avalanche.is_good());
                if avalanche.ignores_input() && avalanche.biased_share() == 0.0 {
                    figure.remark = "misses changes".to_owned();
                }
                figure
            }),
        ]
    }

    /// Why a row will have no picture on the open tab; none if it has one or is getting one.
    pub fn obstacle(&self, row: &Results) -> Option<String> {
        if let Some(error) = row.error_on(Input::Keys) {
            return Some(error_with_line(error));
        }
        let tab = self.setup.tab;
        match row.error(tab) {
            Some(error) if tab == Tab::Avalanche => Some(format!(
                "This test flips bits in your keys, and the program does not accept one of the \
                 results. {}",
                error_with_line(error)
            )),
            Some(error) => Some(error_with_line(error)),
            None => {
                let is_unfinished = Input::of(tab)
                    .iter()
                    .any(|input| !row.remaining(*input, &self.inputs).is_empty());
                (self.is_stopped && is_unfinished && row.built_in.is_none())
                    .then(|| "Stopped. Press Run to go on.".to_owned())
            }
        }
    }

    /// The remark to show beneath the editor about a program that runs.
    pub fn remark(&self) -> Option<String> {
        let row = &self.rows[0];
        let fallback = row.error_on(Input::Labels).map(|error| {
            format!(
                "A ring also hashes labels such as \"{}\" to place its nodes. Your hash fails on \
                 one at line {}, so {} places the nodes instead, within your hash's range.",
                self.inputs[Input::Labels as usize][0],
                error.line,
                LABEL_FALLBACK.title()
            )
        });
        row.advice.clone().or(fallback)
    }

    /// The open tab's verdict on the learner's hash, once that is known.
    pub fn sentence(&self) -> Option<Verdict> {
        let row = &self.rows[0];
        let tab = self.setup.tab;
        if row.error(tab).is_some() {
            return None;
        }
        let mut verdict = match tab {
            Tab::Spread => row.rebalance.as_ref()?.verdict(
                LEARNER_HASH_NAME,
                row.collisions.as_ref()?,
                row.avalanche.as_deref(),
            ),
            Tab::Collisions => (row.collisions.as_ref()?.verdict(LEARNER_HASH_NAME))
                .noting_ignored(row.avalanche.as_deref()),
            Tab::Avalanche => row.avalanche.as_ref()?.verdict(LEARNER_HASH_NAME),
            Tab::OneKey => {
                let [ring, modulo] = self.lookup(row)?.owners?;
                let before = format!(
                    "Your hash sends \u{201c}{}\u{201d} to ",
                    shortened(&self.setup.key, 40)
                );
                return Some(Verdict::new(
                    before,
                    format!("node {ring} on a ring"),
                    format!(", and to node {modulo} with modulo."),
                ));
            }
        };
        // If there is advice about a mistake in the program, drop the hint: more mixing would not
        // fix that mistake.
        if row.advice.is_some() {
            verdict.hint = None;
        }
        Some(
            match self
                .summary_of_other_tests()
                .filter(|_| row.passes(tab) == Some(true))
            {
                Some(summary_of_other_tests) => verdict.and(&summary_of_other_tests),
                None => verdict,
            },
        )
    }

    /// A sentence on the remaining tests, to follow the verdict of a test that has passed.
    fn summary_of_other_tests(&self) -> Option<String> {
        let passes_all =
            |row: &Results| Tab::TESTS.iter().all(|tab| row.passes(*tab) == Some(true));
        let failed = Tab::TESTS
            .into_iter()
            .filter(|tab| self.rows[0].passes(*tab) == Some(false));
        let failed: Vec<&str> = failed.map(Tab::title).collect();
        if !failed.is_empty() {
            return Some(format!(
                "But it does worse than chance under {}.",
                listed(failed, "and")
            ));
        }
        if self.rows[0].error(Tab::Avalanche).is_some() {
            return Some("Its avalanche could not be tested.".to_owned());
        }
        let peer = match self.setup.other {
            Function::Known(hash) if passes_all(&self.rows[1]) => {
                format!(", as {} does", hash.title())
            }
            _ => String::new(),
        };
        let keys = counted(self.keys().len() as u64, "key", "keys");
        passes_all(&self.rows[0])
            .then(|| format!("It passes all three tests on these {keys}{peer}."))
    }
}

fn error_with_line(error: &ProgramError) -> String {
    let full_stop = if error.message.ends_with(['.', '?']) {
        ""
    } else {
        "."
    };
    match error.line {
        0 => format!("{}{full_stop}", error.message),
        line => format!("Line {line}: {}{full_stop}", error.message),
    }
}
