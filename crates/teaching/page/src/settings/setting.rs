//! One setting: its value at the cursor, and the changes that can be made to it.

use faultline_design::value::{self, BareTime};
use faultline_run::Panes;
use faultline_session::Session;
use faultline_sim::Time;
use faultline_systems::{ParamKind, ParamSpec, Value, Values, live};

use super::latency;
use crate::controls::stepper;
use crate::intent::Intent;

pub(super) const LOSS_COMMAND: &str = "loss";

static LOSS: ParamSpec = ParamSpec {
    name: "message_loss",
    label: "Message loss",
    help: "The share of messages that the network loses, on every link.",
    unit: "%",
    presets: &[],
    kind: ParamKind::Float {
        min: 0.0,
        max: 100.0,
        default: 0.0,
        log: false,
    },
};

static SIZE: ParamSpec = ParamSpec {
    name: "size",
    label: "Size of server",
    help: "A server of size 2 has twice the capacity, and weighted balancing sends it twice the \
        traffic.",
    unit: "times",
    presets: &[],
    kind: ParamKind::Float {
        min: *live::SIZES.start(),
        max: *live::SIZES.end(),
        default: 1.0,
        log: true,
    },
};

/// Where the buttons beside a size, and beside a share that changes in mid-run, stop. A step of 1%
/// would have no visible effect.
const SIZES: &[f64] = &[0.25, 0.5, 1.0, 2.0, 3.0, 4.0, 6.0, 8.0];
const PERCENTAGES: &[f64] = &[0.0, 10.0, 20.0, 30.0, 50.0, 70.0, 90.0, 100.0];

/// What a setting sets.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Key {
    /// One of the system's parameters.
    Param(&'static ParamSpec),
    /// The network's loss, in a system that has no parameter for it.
    Loss,
    /// The size of the server with this number.
    Size(u32),
}

impl Key {
    /// Its name, label and range.
    pub fn spec(self) -> &'static ParamSpec {
        match self {
            Self::Param(spec) => spec,
            Self::Loss => &LOSS,
            Self::Size(_) => &SIZE,
        }
    }

    /// The command that sets it, up to the value; none if only a parameter does.
    pub(crate) fn command(self, session: &Session) -> Option<String> {
        match self {
            Self::Param(spec) => {
                live::command(session.system().name, spec.name).map(|verb| format!("{verb} "))
            }
            Self::Loss => Some(format!("{LOSS_COMMAND} ")),
            Self::Size(server) => Some(format!("size {server} ")),
        }
    }
}

/// A setting of one run or of several.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Setting {
    /// What it sets.
    pub key: Key,
    /// The runs that it describes and changes.
    pub panes: Panes,
    /// Its value at the cursor.
    pub value: Value,
    /// The value in the step or the scenario, if the reader has changed it from the start.
    pub original: Option<Value>,
    /// When it got its value, if that was in mid-run.
    pub since: Option<Time>,
    /// Its next change on the timeline after the cursor, and the value from then on.
    pub upcoming: Option<(Time, Value)>,
    /// Whether a change applies from now on, rather than replaying the run.
    pub is_live: bool,
}

/// A new value for a setting.
#[derive(Clone, Debug, PartialEq)]
pub struct Change {
    pub(crate) key: Key,
    pub(crate) panes: Panes,
    /// The value, or why the reader's text is not one.
    pub(crate) value: Result<Value, String>,
    pub(crate) is_from_now: bool,
    /// A value from the start replaces the changes up to this time, or else up to the cursor.
    pub(crate) until: Option<Time>,
}

impl Setting {
    pub(super) fn read(
        session: &Session,
        key: Key,
        panes: Panes,
        originals: &[Option<Values>],
    ) -> Option<Self> {
        let pane = (0..session.pane_count()).find(|pane| panes.contain(*pane))?;
        let (lab, spec, prefix) = (session.lab(pane), key.spec(), key.command(session));
        let latest = prefix.as_ref().and_then(|prefix| {
            lab.commands().into_iter().rfind(|command| {
                let has_applied = command.at <= session.now() && command.refused.is_none();
                has_applied && command.text.starts_with(prefix)
            })
        });
        let upcoming = prefix.as_ref().and_then(|prefix| {
            let commands = lab.commands().into_iter();
            let mut later =
                commands.filter(|command| command.at > session.now() && command.refused.is_none());
            later.find_map(|command| {
                let value = spec.kind.read(command.text.strip_prefix(prefix)?)?;
                Some((command.at, value))
            })
        });
        let scripted = (spec.name == latency::PARAM)
            .then(|| latency::opening(lab))
            .flatten();
        let value = match key {
            Key::Param(_) => scripted
                .or(live::value(lab, spec.name))
                .or(lab.values().get(spec.name))?,
            Key::Loss => Value::Float(lab.kernel().network().default_link().loss_percent),
            Key::Size(server) => Value::Float(live::size(lab, &server.to_string())?),
        };
        let original = match key {
            Key::Param(_) if latest.is_none() && scripted.is_none() => originals[pane].as_ref(),
            _ => None,
        };
        let original = original.and_then(|values| values.get(spec.name));
        Some(Self {
            key,
            panes,
            value,
            original: original.filter(|original| *original != value),
            since: latest
                .map(|command| command.at)
                .filter(|at| *at > Time::ZERO),
            upcoming: upcoming.filter(|(_, next)| *next != value),
            is_live: prefix.is_some()
                && !matches!(key, Key::Size(_))
                && live::can_change(lab, spec.name)
                && !faultline_systems::hosted::lacks_live_method(
                    lab.info(),
                    session.code(),
                    spec.name,
                ),
        })
    }

    /// What its − or + leads to; none at the end of its range.
    pub fn step(&self, is_up: bool) -> Option<Value> {
        let spec = self.key.spec();
        let (now, stops) = match (self.value, self.key) {
            (Value::Float(now), Key::Size(_)) => (now, SIZES),
            (Value::Float(now), _) if self.is_live && spec.unit == "%" => (now, PERCENTAGES),
            _ => return stepper::step(&spec.kind, self.value, is_up),
        };
        let next = if is_up {
            stops.iter().find(|stop| **stop > now)
        } else {
            stops.iter().rfind(|stop| **stop < now)
        };
        spec.kind.read(&next?.to_string())
    }

    /// Gives it what the reader has typed or chosen.
    pub fn set(&self, text: &str) -> Intent {
        let spec = self.key.spec();
        let value = value::read(spec, text, BareTime::shown_for(self.value));
        self.change(value.map_err(|error| error.about(spec.label)), self.is_live)
    }

    /// Replays the run with a value from the start, even if the setting could change in mid-run.
    pub fn set_from_start(&self, value: Value) -> Intent {
        self.change(Ok(value), false)
    }

    fn change(&self, value: Result<Value, String>, is_from_now: bool) -> Intent {
        // An upcoming change to the same value would be left with nothing to do.
        let repeated = self.upcoming.filter(|(_, next)| value.as_ref() == Ok(next));
        let until = repeated.map(|(at, _)| at);
        let can_be_live = |value: &Value| !live::needs_replay(self.key.spec(), *value);
        let is_from_now = is_from_now && value.iter().all(can_be_live);
        Intent::Adjust(Box::new(Change {
            key: self.key,
            panes: self.panes,
            value,
            is_from_now,
            until,
        }))
    }
}
