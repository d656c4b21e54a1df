//! The values that a slider offers, in a lesson's step or in an article's figure.

use std::fmt;

use faultline_input::nearest::did_you_mean;
use faultline_lesson::Course;
use faultline_lesson::slider::values_around;
use faultline_lesson::suite::Scalar;
use faultline_run::error::listed;
use faultline_run::{Panes, Run, RunError};
use faultline_session::{Session, fitted_to_cluster};
use faultline_systems::{ParamSpec, SystemInfo, Value};

const MAX_VALUES: usize = 30;

/// Values of one parameter, all of which a run accepts.
pub struct Stops<'a> {
    /// The parameter.
    pub spec: &'static ParamSpec,
    /// The values on offer: at least two, in ascending order, including the one that the run has.
    pub values: Vec<Value>,
    /// The run's own value.
    pub own: Value,
    run: &'a Run,
    panes: Panes,
    system: &'static SystemInfo,
}

/// Why a run cannot have a slider.
#[derive(Debug)]
pub enum StopsError {
    /// The run itself does not open.
    Run(RunError),
    /// The system has no such parameter.
    Param {
        /// The system's name.
        system: &'static str,
        /// A suggestion, or nothing.
        hint: String,
    },
    /// The run has no such pane.
    Pane {
        /// The ids of the run's panes.
        allowed: String,
    },
    /// The panes have different values, and the slider is for all of them.
    PanesDiffer,
    /// The parameter or the run refuses one of the listed values.
    Value {
        /// The value's index in the list.
        index: usize,
        /// The refusal.
        why: RunError,
    },
    /// The list is too long.
    TooMany,
    /// There is no value but the run's own.
    TooFew,
}

impl fmt::Display for StopsError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Run(why) | Self::Value { why, .. } => why.fmt(f),
            Self::Param { system, hint } => write!(f, "it is not a parameter of {system}{hint}"),
            Self::Pane { allowed } => write!(f, "there is no such pane; allowed: {allowed}"),
            Self::PanesDiffer => f.write_str("the panes of this step differ in it"),
            Self::TooMany => write!(f, "at most {MAX_VALUES} values are allowed"),
            Self::TooFew => f.write_str("it needs at least two `values`"),
        }
    }
}

impl std::error::Error for StopsError {}

impl<'a> Stops<'a> {
    /// The `given` values of a parameter, or else some around the run's own, for one pane or all.
    ///
    /// # Errors
    /// See [`StopsError`].
    pub fn new(
        run: &'a Run,
        param: &str,
        pane: Option<&str>,
        given: &[Scalar],
    ) -> Result<Self, StopsError> {
        let session = open_at_start(run.clone()).map_err(StopsError::Run)?;
        let ids = || (0..session.pane_count()).map(|index| session.pane_id(index));
        let only_pane = pane.map(|pane| {
            let index = ids().position(|id| id == pane);
            index.ok_or_else(|| StopsError::Pane {
                allowed: listed(ids()),
            })
        });
        let only_pane = only_pane.transpose()?;
        let values = session.lab(only_pane.unwrap_or(0)).values();
        let Some((spec, own)) = values.iter().find(|(spec, _)| spec.name == param) else {
            return Err(StopsError::Param {
                system: session.system().name,
                hint: did_you_mean(param, values.specs().iter().map(|spec| spec.name)),
            });
        };
        let differs = |index| session.lab(index).values().get(param) != Some(own);
        if only_pane.is_none() && (1..session.pane_count()).any(differs) {
            return Err(StopsError::PanesDiffer);
        }
        if given.len() > MAX_VALUES {
            return Err(StopsError::TooMany);
        }
        let mut stops = Self {
            spec,
            values: Vec::new(),
            own,
            run,
            panes: only_pane.map_or(Panes::All, Panes::Only),
            system: session.system(),
        };
        let accepted = |text: &str| -> Result<Value, RunError> {
            let value = spec.parse(text)?;
            stops.open_with(value).map(|_| value)
        };
        let mut values = Vec::new();
        for (index, Scalar(text)) in given.iter().enumerate() {
            values.push(accepted(text).map_err(|why| StopsError::Value { index, why })?);
        }
        if given.is_empty() {
            values.extend(
                values_around(spec, own)
                    .iter()
                    .flat_map(|text| accepted(text)),
            );
        }
        if !values.contains(&own) {
            values.push(own);
        }
        values.sort_by(|a, b| amount(*a).total_cmp(&amount(*b)));
        values.dedup();
        if values.len() < 2 {
            return Err(StopsError::TooFew);
        }
        stops.values = values;
        Ok(stops)
    }

    /// The run at its start, with the slider at a value.
    pub(crate) fn open_with(&self, value: Value) -> Result<Session, RunError> {
        let mut changed = self.run.clone();
        changed.set(
            self.panes,
            &[(self.spec.name.to_owned(), value.to_string())],
        );
        open_at_start(fitted_to_cluster(self.system, self.run, changed))
    }
}

/// Places a run's commands without running it.
fn open_at_start(run: Run) -> Result<Session, RunError> {
    Session::open(&Course::default(), Run { at: 0, ..run })
}

/// A value as a number, with times in seconds. Choices are all equal, so that they keep their order.
pub fn amount(value: Value) -> f64 {
    match value {
        Value::Int(value) => value as f64,
        Value::Float(value) => value,
        Value::Span(value) => value.as_secs_f64(),
        Value::Bool(is_on) => f64::from(is_on),
        Value::Choice(_) => 0.0,
    }
}
