//! One run of a scenario: its random choices, made by a seed.

use std::collections::BTreeMap;

use faultline_sim::{Purpose, Span, Stream};
use faultline_view::sorting::SmallSort;

use super::{Commands, Scenario, Suite, Value};
use crate::link::MAX_TIME_NS;
use crate::recording::{RecordingPane, RecordingRequest};
use crate::run::{Run, TimedCommand, over};

/// Times from a range are multiples of this, so that they read well on a timeline.
const TIME_STEP_NS: u64 = 10_000_000;

/// A run without its program.
#[derive(Clone, Debug, PartialEq)]
pub struct Case {
    /// Its seed.
    pub seed: u64,
    /// When it ends, nanoseconds.
    pub until: u64,
    params: Vec<(String, String)>,
    pub(super) events: Vec<CaseEvent>,
}

/// Commands that stay or go together.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct CaseEvent {
    pub commands: Vec<TimedCommand>,
    /// Whether it ends what it begins.
    pub is_repaired: bool,
}

impl Case {
    /// Makes a scenario's choices.
    ///
    /// # Errors
    /// A time or a placeholder that cannot be read.
    pub fn new(suite: &Suite, scenario: &Scenario, seed: u64) -> Result<Self, String> {
        // Scenarios with the same seed should not all pick the same node and times.
        let id = scenario.id.bytes();
        let index = id.fold(0_u64, |hash, byte| hash.wrapping_mul(31) ^ u64::from(byte));
        let mut random = Stream::derive(seed, Purpose::Chaos, index);
        let mut picks = scenario.pick.clone();
        picks.values_mut().for_each(|list| random.shuffle(list));
        let params = |params: &BTreeMap<String, Value>| {
            let filled =
                |(name, value): (&String, &Value)| Ok((name.clone(), fill(&value.0, &picks)?));
            params
                .iter()
                .map(filled)
                .collect::<Result<Vec<_>, String>>()
        };
        let until = match scenario.until.as_str() {
            "" => time(&suite.until)?,
            until => time(until)?,
        };
        let (mut events, mut end) = (Vec::new(), 0);
        for event in &scenario.timeline {
            let start = match (event.at.as_str(), event.after.as_str()) {
                (at, "") if !at.is_empty() => draw(at, &mut random)?,
                ("", after) if !after.is_empty() => end + draw(after, &mut random)?,
                _ => return Err("an event needs either at or after".to_owned()),
            };
            end = match (event.lasts.as_str(), event.then.0.is_empty()) {
                ("", true) => start,
                (lasts, false) if !lasts.is_empty() => start + draw(lasts, &mut random)?,
                _ => return Err("an event needs both for and then, or neither".to_owned()),
            };
            if end > until {
                let [end, until] = [end, until].map(Span::from_nanos);
                return Err(format!(
                    "an event at {end} is after the run's end at {until}"
                ));
            }
            let mut commands = Vec::new();
            for (at, Commands(texts)) in [(start, &event.command), (end, &event.then)] {
                for text in texts {
                    commands.push(TimedCommand::new(at, fill(text, &picks)?));
                }
            }
            events.push(CaseEvent {
                commands,
                is_repaired: !event.then.0.is_empty(),
            });
        }
        Ok(Self {
            seed,
            until,
            params: over(&params(&suite.params)?, &params(&scenario.params)?),
            events,
        })
    }

    /// Its commands in the order they apply.
    pub fn commands(&self) -> Vec<TimedCommand> {
        let commands = self.events.iter().flat_map(|event| &event.commands);
        let mut commands: Vec<_> = commands.cloned().collect();
        commands.small_sort_by_key(|command| command.at);
        commands
    }

    /// Whether another case has the same parameters and the same commands in the same order.
    #[cfg(feature = "author")]
    pub(crate) fn differs_only_in_timing(&self, other: &Self) -> bool {
        let texts = |case: &Self| case.commands().into_iter().map(|command| command.text);
        self.params == other.params && texts(self).eq(texts(other))
    }

    /// The run of a program, as the engine takes it.
    pub fn request(&self, suite: &Suite, code: &str) -> RecordingRequest {
        let commands = self.commands().into_iter();
        RecordingRequest {
            system: suite.system.clone(),
            code: code.to_owned(),
            seed: self.seed,
            until: self.until,
            panes: vec![RecordingPane {
                params: self.params.clone(),
                commands: commands.map(|one| (one.at, one.text)).collect(),
            }],
            protocol: suite.protocol.clone(),
        }
    }

    /// The same run as a link holds it, with the cursor at a time.
    pub(super) fn run(&self, suite: &Suite, code: &str, at: u64) -> Run {
        Run {
            lesson: suite.lesson.clone(),
            step: suite.step.clone(),
            params: self.params.clone(),
            code: code.to_owned(),
            commands: self.commands(),
            at,
            ..Run::of_system(&suite.system, self.seed)
        }
    }
}

fn time(text: &str) -> Result<u64, String> {
    let span = text.trim().parse::<Span>().map_err(|why| why.to_string())?;
    match span.as_nanos() {
        nanos if nanos <= MAX_TIME_NS => Ok(nanos),
        _ => Err(format!("{text} is longer than any run can be")),
    }
}

/// A time, or one from a range.
fn draw(text: &str, random: &mut Stream) -> Result<u64, String> {
    let Some((low, high)) = text.split_once("..") else {
        return time(text);
    };
    let (low, high) = (time(low)?, time(high)?);
    let width = high.checked_sub(low);
    let width = width.ok_or_else(|| format!("the range {text} ends before it begins"))?;
    Ok(low + random.range(0, width / TIME_STEP_NS) * TIME_STEP_NS)
}

/// Replaces `{name}` and `{name.2}` by entries of the shuffled lists.
fn fill(text: &str, picks: &BTreeMap<String, Vec<Value>>) -> Result<String, String> {
    let (mut filled, mut rest) = (String::new(), text);
    while let Some((before, after)) = rest.split_once('{') {
        let (placeholder, after) = after
            .split_once('}')
            .ok_or_else(|| format!("{text:?} has a {{ that is never closed"))?;
        let (name, place) = placeholder.split_once('.').unwrap_or((placeholder, "1"));
        let index = place.parse::<usize>().ok().and_then(|n| n.checked_sub(1));
        let value = index.and_then(|index| picks.get(name)?.get(index));
        let value = value.ok_or_else(|| format!("pick has no entry for {{{placeholder}}}"))?;
        filled.extend([before, &value.0]);
        rest = after;
    }
    Ok(filled + rest)
}
