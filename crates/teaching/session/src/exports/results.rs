//! The measurements that a file reports: a session's at its cursor, or an experiment's.

use faultline_sim::Time;
use faultline_systems::{Lab, MetricValue};
use faultline_view::Label;

use crate::early_end::metrics_and_end;
use crate::exports::{ExportError, Format, Writer, csv, json};
use crate::samples::seek_all;
use crate::{Session, names};

/// An experiment's result, for a file that must agree with the stage wherever the cursor is.
pub struct Results {
    /// The end of the period, which begins with the run.
    pub end: Time,
    /// The sentence beneath the stage.
    pub sentence: String,
    /// Each pane of the earlier run, if there is one, and then each of the run on the stage.
    pub runs: Vec<MeasuredRun>,
    /// A copy of each of those runs, at any time.
    pub labs: Vec<Lab>,
}

/// One pane's figures.
pub struct MeasuredRun {
    /// Its names.
    pub name: RunName,
    /// What was measured in it.
    pub figures: Vec<Measurement>,
}

/// A figure's name, value and unit.
pub type Measurement = (Label, MetricValue, &'static str);

/// How a file refers to one of several runs.
#[derive(Clone)]
pub struct RunName {
    /// For programs.
    pub id: String,
    /// For people.
    pub title: String,
}

impl RunName {
    /// The names of a session's panes.
    pub fn of_panes(session: &Session) -> Vec<Self> {
        let name = |(pane, title): (usize, String)| Self {
            id: session.pane_id(pane).to_owned(),
            title,
        };
        let titles = names::titles(session).into_iter();
        titles.enumerate().map(name).collect()
    }
}

/// Every pane's metrics at the cursor.
pub(crate) fn at_cursor(session: &Session) -> Vec<MeasuredRun> {
    let with_unit = |(name, value): (Label, MetricValue)| {
        let mut specs = session.system().metrics.iter();
        let spec = specs.find(|spec| spec.describes(&name));
        (name, value, spec.map_or("", |spec| spec.unit))
    };
    let measure = |(pane, name): (usize, RunName)| {
        let metrics = metrics_and_end(session.lab(pane));
        let figures = metrics.into_iter().map(with_unit).collect();
        MeasuredRun { name, figures }
    };
    let names = RunName::of_panes(session).into_iter();
    names.enumerate().map(measure).collect()
}

/// An export of [`Results`] whose runs have yet to reach the end of the period.
pub(crate) struct Seeking {
    pub session: Session,
    pub pane: usize,
    pub format: Format,
    pub results: Results,
}

impl Seeking {
    /// Processes about `max_events`, and returns the writer once the runs have arrived.
    pub(crate) fn step(&mut self, max_events: u64) -> Result<Option<Writer>, ExportError> {
        let Self {
            session, results, ..
        } = self;
        let end = results.end;
        if let Format::Csv { every: Some(every) } = self.format {
            if !seek_all(&mut results.labs, end, &mut max_events.max(1)) {
                return Ok(None);
            }
            let names = results.runs.iter().map(|run| run.name.clone()).collect();
            let series = csv::Series::new(names, std::mem::take(&mut results.labs), end, every)?;
            return Ok(Some(Writer::Series(Box::new(series))));
        }
        if !session.seek(end, max_events).reached {
            return Ok(None);
        }
        // The reader may have stopped between two events of the period's last instant.
        while session.next_time() == Some(end) && session.step() {}
        Ok(Some(match self.format {
            Format::Json => Writer::Text(json::text(session, Some(&*results))),
            format => Writer::of(session, self.pane, format)?,
        }))
    }
}
