//! The run that an added step shows. These types are part of formats 9 and 12, which must never change.

use std::collections::BTreeMap;

use faultline_run::{Pane, Panes, Run, TimedCommand};
use faultline_session::MAX_END;
use faultline_sim::Time;
use faultline_systems::SystemInfo;
use serde::{Deserialize, Serialize};

/// A run with its cursor, spelt as in `lesson.toml`.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Moment {
    seed: u64,
    pub(crate) at: String,
    /// None for the program that the lesson runs at that point, which a site may have withheld.
    pub(crate) program: Option<String>,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    params: BTreeMap<String, String>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    panes: Vec<StoredPane>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    timeline: Vec<StoredCommand>,
}

#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
struct StoredPane {
    id: String,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    title: String,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    term: String,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    set: BTreeMap<String, String>,
}

#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
struct StoredCommand {
    at: String,
    command: String,
    pane: Option<String>,
}

impl Moment {
    /// Whether the two differ at most in their cursors.
    pub fn is_same_run(&self, other: &Self) -> bool {
        let at = other.at.clone();
        Self { at, ..self.clone() } == *other
    }

    /// Stores a run. Its program is left out if it equals `default_program`.
    pub(crate) fn of(run: &Run, default_program: &str) -> Self {
        let time = |nanos| Time::from_nanos(nanos).to_string();
        let pane = |pane: &Pane| StoredPane {
            id: pane.id.clone(),
            title: pane.title.clone(),
            term: pane.term.clone(),
            set: pane.set.iter().cloned().collect(),
        };
        let command = |command: &TimedCommand| StoredCommand {
            at: time(command.at),
            command: command.text.clone(),
            pane: match command.panes {
                Panes::Only(index) => run.panes.get(index).map(|pane| pane.id.clone()),
                Panes::All => None,
            },
        };
        Self {
            seed: run.seed,
            at: time(run.at),
            program: (run.code != default_program).then(|| run.code.clone()),
            params: run.params.iter().cloned().collect(),
            panes: run.panes.iter().map(pane).collect(),
            timeline: run.commands.iter().map(command).collect(),
        }
    }

    /// Rebuilds the run. The system, the lesson and any program that was left out come from
    /// `nearby`.
    pub(crate) fn run(&self, nearby: &Run, system: &SystemInfo) -> Result<Run, String> {
        let pane = |pane: &StoredPane| Pane {
            id: pane.id.clone(),
            title: pane.title.clone(),
            term: pane.term.clone(),
            set: pane.set.clone().into_iter().collect(),
        };
        let commands = self.timeline.iter().map(|command| self.command(command));
        let run = Run {
            system: nearby.system.clone(),
            lesson: nearby.lesson.clone(),
            seed: self.seed,
            params: self.params.clone().into_iter().collect(),
            panes: self.panes.iter().map(pane).collect(),
            code: self.program.clone().unwrap_or_else(|| nearby.code.clone()),
            commands: commands.collect::<Result<_, _>>()?,
            at: nanos(&self.at)?,
            ..Run::default()
        };
        run.check_limits().map_err(|why| why.to_string())?;
        system.values(&run.params).map_err(|why| why.to_string())?;
        Ok(run)
    }

    fn command(&self, stored: &StoredCommand) -> Result<TimedCommand, String> {
        let panes = match &stored.pane {
            Some(id) => {
                let index = self.panes.iter().position(|pane| pane.id == *id);
                Panes::Only(index.ok_or_else(|| format!("there is no pane {id:?}"))?)
            }
            None => Panes::All,
        };
        Ok(TimedCommand {
            at: nanos(&stored.at)?,
            text: stored.command.clone(),
            panes,
        })
    }
}

pub(crate) fn nanos(text: &str) -> Result<u64, String> {
    let time: Time = text.parse().map_err(|why| format!("{text:?}: {why}"))?;
    if time > MAX_END {
        return Err(format!("{time} is too late; the limit is {MAX_END}"));
    }
    Ok(time.as_nanos())
}
