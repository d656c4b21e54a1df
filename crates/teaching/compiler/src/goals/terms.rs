//! Builds a goal from its entry: the fields that depend on its kind.

use std::ops::Range;

use faultline_lesson::goals::checklist::{Checklist, Item, When};
use faultline_lesson::goals::diagnosing::Cause;
use faultline_lesson::goals::expr::Expr;
use faultline_lesson::goals::moves::{Grant, Rule};
use faultline_lesson::goals::tuning::{self, Plot, Setting, Trial};
use faultline_lesson::goals::variants::Variants;
use faultline_lesson::goals::{Goal, MAX_MOVES, Terms, breaking, deciding};
use faultline_lesson::parser::manifest::{self, Settings, Text};
use faultline_lesson::parser::rules::MAX_BUTTON;
use faultline_run::{Run, TimedCommand, is_name};
use faultline_sim::Time;
use faultline_systems::Values;
use faultline_systems::commands::ANSWER;
use toml::Spanned;

use super::reader::{MAX_LINE, Reader, checked_text, problem, time};
use super::{Problem, file};

/// The most times that a goal may pause the run for the learner, who must press a button to
/// continue each time.
const MAX_STOPS: u64 = 200;

/// A goal's terms (the rules specific to its kind), with the scripts that lint plays: a solution
/// that must win, and near misses that must lose.
pub(super) struct TermsWithScripts {
    pub terms: Terms,
    pub solution: Vec<String>,
    pub near_misses: Vec<Vec<String>>,
}

fn detail(text: Option<&Text>) -> Result<String, Problem> {
    text.map_or(Ok(String::new()), |text| checked_text(text, MAX_LINE))
}

impl Reader<'_> {
    pub fn break_terms(
        &self,
        entry: &file::Break,
        period: Range<Time>,
        puzzle: Option<&Goal>,
    ) -> Result<TermsWithScripts, Problem> {
        let mut terms = breaking::Terms::new(Checklist::default());
        let mut solution = entry.solution.clone();
        if let Some(Goal {
            terms: Terms::Break(inherited),
            solution: par,
            ..
        }) = puzzle
        {
            terms.checklist = inherited.checklist.clone();
            terms.rules.clone_from(&inherited.rules);
            if solution.is_empty() {
                solution.clone_from(par);
            }
        }
        if puzzle.is_none() || !entry.checklist.is_empty() {
            terms.checklist.items = self.items(&entry.checklist, &[])?;
        }
        if puzzle.is_none() || !entry.moves.is_empty() {
            self.require_count("moves", entry.moves.len(), 1..=20)?;
            let own_rules: Vec<_> = entry
                .moves
                .iter()
                .map(|entry| self.rule(entry))
                .collect::<Result<_, _>>()?;
            // The goal's own moves may offer less than the puzzle that it replaces. Keep the
            // puzzle's rule about allowed faults too, so that earlier solutions of the puzzle still
            // win.
            terms
                .rules
                .retain(|rule| matches!(rule.grant, Grant::Faults(_)));
            terms.rules.splice(..0, own_rules);
        }
        self.require_count("max_moves", entry.max_moves.unwrap_or(1), 1..=MAX_MOVES)?;
        terms.max_moves = entry.max_moves;
        terms.checklist.ends = self.optional(entry.ends.as_ref(), &[])?;
        terms.stop_on = self.optional(entry.stop_on.as_ref(), &["event"])?;
        if let Some(button) = &entry.button {
            terms.button = checked_text(button, MAX_BUTTON)?;
        }
        for stop in &entry.stops {
            let at = time(&stop.at)?;
            let previous = terms.stops.last().map_or(period.start, |(at, _)| *at);
            if at <= previous || at >= period.end {
                return Err(problem(
                    &stop.at,
                    format!("this stop must be between {previous} and {}", period.end),
                ));
            }
            terms
                .stops
                .push((at, checked_text(&stop.button, MAX_BUTTON)?));
        }
        if let Some(text) = &entry.stop_every {
            let every = time(text)?.since(Time::ZERO);
            if every.as_nanos() * MAX_STOPS < period.end.since(period.start).as_nanos() {
                return Err(problem(
                    text,
                    format!("time would stop more than {MAX_STOPS} times"),
                ));
            }
            terms.stop_every = Some(every);
        }
        Ok(TermsWithScripts {
            terms: Terms::Break(terms),
            solution,
            near_misses: entry.near_misses.clone(),
        })
    }

    fn rule(&self, spanned: &Spanned<file::Move>) -> Result<Rule, Problem> {
        let entry = spanned.get_ref();
        let grant = match (&entry.verbs[..], &entry.command, &entry.label) {
            ([_, ..], None, None) => Grant::Verbs(entry.verbs.clone()),
            ([], Some(command), Some(label)) => Grant::Command {
                command: command.clone(),
                label: checked_text(label, MAX_BUTTON)?,
            },
            _ => {
                return Err(problem(
                    spanned,
                    "a move has either do, or a command and a label",
                ));
            }
        };
        Ok(Rule {
            grant,
            nodes: entry.nodes.clone(),
            messages: self
                .optional(entry.messages.as_ref(), &["event"])?
                .unwrap_or(Expr::TRUE),
            condition: self
                .optional(entry.condition.as_ref(), &["target"])?
                .unwrap_or(Expr::TRUE),
            limit: entry.limit,
            advance: entry.advance,
            detail: detail(entry.detail.as_ref())?,
        })
    }

    pub fn items(&self, entries: &[file::Item], variables: &[&str]) -> Result<Vec<Item>, Problem> {
        self.require_count("items on its checklist", entries.len(), 1..=5)?;
        let item = |entry: &file::Item| {
            let given = [
                (When::End, &entry.end),
                (When::Once, &entry.once),
                (When::Then, &entry.then),
                (When::Always, &entry.always),
            ];
            let mut given = given
                .into_iter()
                .filter_map(|(when, text)| Some((when, text.as_ref()?)));
            let (Some((when, condition)), None) = (given.next(), given.next()) else {
                return Err(problem(
                    &entry.says,
                    "an item needs exactly one of end, once, then and always",
                ));
            };
            let shows = entry
                .shows
                .as_ref()
                .map(|text| self.template(text, variables));
            Ok(Item {
                says: checked_text(&entry.says, MAX_LINE)?,
                shows: shows.transpose()?.unwrap_or_default(),
                when,
                condition: self.expression(condition, variables)?,
            })
        };
        entries.iter().map(item).collect()
    }

    pub fn tune_terms(&self, entry: &file::Tune, start: &Run) -> Result<TermsWithScripts, Problem> {
        const VARIABLES: &[&str] = &["scenario"];
        self.require_count("settings", entry.settings.len(), 1..=3)?;
        let plot = |chart: &file::Chart| match chart.at_most.xor(chart.at_least) {
            Some(target) if target.is_finite() && entry.settings.len() == 1 => Ok(Plot {
                value: self.expression(&chart.value, VARIABLES)?,
                label: checked_text(&chart.label, MAX_LINE)?,
                target,
                is_ceiling: chart.at_most.is_some(),
            }),
            _ => Err(problem(
                &chart.value,
                "a chart needs a single setting, and either at_most or at_least",
            )),
        };
        let terms = tuning::Terms {
            settings: entry
                .settings
                .iter()
                .map(|setting| self.setting(setting))
                .collect::<Result<_, _>>()?,
            trials: self.trials(entry, start.seed)?,
            checklist: Checklist {
                items: self.items(&entry.checklist, VARIABLES)?,
                ends: self.optional(entry.ends.as_ref(), VARIABLES)?,
            },
            plot: entry.chart.as_ref().map(plot).transpose()?,
        };
        let script = |settings: &Settings| {
            manifest::plain(settings)
                .iter()
                .map(|(name, value)| format!("{name}={value}"))
                .collect()
        };
        Ok(TermsWithScripts {
            terms: Terms::Tune(terms),
            solution: script(&entry.solution),
            near_misses: entry.near_misses.iter().map(script).collect(),
        })
    }

    fn setting(&self, entry: &file::Setting) -> Result<Setting, Problem> {
        self.require_count("values for each setting", entry.values.len(), 2..=10)?;
        if entry
            .labels
            .as_ref()
            .is_some_and(|labels| labels.len() != entry.values.len())
        {
            return Err(problem(
                &entry.param,
                "there must be as many labels as values",
            ));
        }
        let param = entry.param.get_ref().clone();
        let mut values = Vec::new();
        for (index, spanned) in entry.values.iter().enumerate() {
            let value = &spanned.get_ref().0;
            Values::parse(self.system.params, &[(&param, value)])
                .map_err(|why| problem(spanned, why))?;
            let label = entry
                .labels
                .as_ref()
                .map(|labels| checked_text(&labels[index], MAX_BUTTON));
            values.push((
                value.clone(),
                label.transpose()?.unwrap_or_else(|| value.clone()),
            ));
        }
        Ok(Setting {
            param,
            label: checked_text(&entry.label, MAX_LINE)?,
            values,
        })
    }

    fn trials(&self, entry: &file::Tune, first_seed: u64) -> Result<Vec<Trial>, Problem> {
        let mut seeds = vec![first_seed];
        for seed in &entry.seeds {
            if !seeds.contains(seed) {
                seeds.push(*seed);
            }
        }
        self.require_count(
            "runs from its seeds and scenarios",
            seeds.len() * (entry.scenarios.len() + 1),
            2..=24,
        )?;
        let mut scenarios = vec![Trial::default()];
        for scenario in &entry.scenarios {
            let params = manifest::plain(&scenario.params);
            Values::parse(self.system.params, &params)
                .map_err(|why| problem(&scenario.name, why))?;
            let is_setting = |name| {
                entry
                    .settings
                    .iter()
                    .any(|setting| setting.param.get_ref() == name)
            };
            if let Some((name, _)) = params.iter().find(|(name, _)| is_setting(name)) {
                let message = format!("a scenario cannot set {name}, which the learner chooses");
                return Err(problem(&scenario.name, message));
            }
            let commands = scenario.timeline.iter().map(|command| {
                Ok(TimedCommand::new(
                    time(&command.at)?.as_nanos(),
                    command.command.get_ref(),
                ))
            });
            scenarios.push(Trial {
                scenario: checked_text(&scenario.name, MAX_LINE)?,
                seed: first_seed,
                params,
                commands: commands.collect::<Result<_, Problem>>()?,
            });
        }
        Ok(seeds
            .iter()
            .flat_map(|&seed| {
                scenarios.iter().map(move |trial| Trial {
                    seed,
                    ..trial.clone()
                })
            })
            .collect())
    }

    pub fn diagnose_terms(&self, entry: &file::Diagnose) -> Result<TermsWithScripts, Problem> {
        self.require_count("causes", entry.causes.len(), 3..=6)?;
        let mut causes: Vec<Cause> = Vec::new();
        for cause in &entry.causes {
            let value = checked_text(&cause.value, MAX_BUTTON)?;
            if !is_name(&value) || causes.iter().any(|other| other.value == value) {
                return Err(problem(
                    &cause.value,
                    "each cause needs a value of its own, made of a-z 0-9 - _",
                ));
            }
            let refuted = cause.refuted.as_ref().map(|text| self.template(text, &[]));
            causes.push(Cause {
                value,
                label: checked_text(&cause.label, MAX_BUTTON)?,
                detail: detail(cause.detail.as_ref())?,
                refuted: refuted.transpose()?,
            });
        }
        let (real, others): (Vec<_>, Vec<_>) =
            causes.iter().partition(|cause| cause.refuted.is_none());
        self.require(
            real.len() == 1,
            "every cause needs refuted, except the real one",
        )?;
        Ok(TermsWithScripts {
            solution: vec![real[0].command()],
            near_misses: others.iter().map(|cause| vec![cause.command()]).collect(),
            terms: Terms::Diagnose(causes),
        })
    }

    pub fn decide_terms(
        &self,
        entry: &file::Decide,
        start: &Run,
    ) -> Result<TermsWithScripts, Problem> {
        const BEFORE: &[&str] = &["event", "cause"];
        const AFTER: &[&str] = &["event", "cause", "choice", "answer"];
        self.require_count("rounds", entry.rounds, 2..=8)?;
        self.require_count("choices", entry.choices.len(), 2..=6)?;
        // The correct answer is read from a copy of the run that lacks the chosen option's command.
        // With a Python program that copy would need its own recording, which does not exist.
        self.require(
            entry.command.is_none() || start.code.is_empty(),
            "a run with Python cannot have a command for each choice",
        )?;
        for choice in &entry.choices {
            for text in [&choice.get_ref().value, &choice.get_ref().label] {
                checked_text(&Text::new(choice.span(), text.clone()), MAX_BUTTON)?;
            }
        }
        let script = |values: &Vec<String>| {
            values
                .iter()
                .map(|value| format!("{ANSWER} {value}"))
                .collect()
        };
        let terms = deciding::Terms {
            decision: Some(self.expression(&entry.decision, BEFORE)?),
            rounds: entry.rounds,
            mistakes: entry.mistakes,
            earlier_seeds: entry.earlier_seeds.clone(),
            variants: self.variants(entry, start)?.map(|draw| Variants {
                draw,
                near_misses: entry.near_misses.iter().map(script).collect(),
            }),
            ask: self.template(&entry.ask, BEFORE)?,
            choices: entry
                .choices
                .iter()
                .map(|choice| choice.get_ref().clone())
                .collect(),
            answer: self.expression(&entry.answer, BEFORE)?,
            accept: self.optional(entry.accept.as_ref(), AFTER)?,
            because: self.template(&entry.because, AFTER)?,
            command: entry
                .command
                .as_ref()
                .map(|command| checked_text(command, MAX_LINE))
                .transpose()?,
            show: entry
                .show
                .as_ref()
                .map(time)
                .transpose()?
                .map(|show| show.since(Time::ZERO)),
        };
        Ok(TermsWithScripts {
            terms: Terms::Decide(terms),
            solution: script(&entry.solution),
            near_misses: entry.near_misses.iter().map(script).collect(),
        })
    }
}
