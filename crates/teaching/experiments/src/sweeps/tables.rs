//! A sweep's numbers: rounded in a table for people, and exact in CSV and JSON.

use faultline_input::csv::{Cell, row};
use faultline_session::exports::html::element;
use faultline_sim::Span;
use faultline_systems::{Value, Values};
use faultline_view::chart::number;
use faultline_view::svg::escaped;
use serde::Serialize;

use crate::sweeps::Curves;
use crate::sweeps::early_ends::Unfinished;
use crate::sweeps::words::with_unit;

/// The placeholder for a missing value in a table.
const MISSING_VALUE: &str = "-";

#[derive(Serialize)]
struct Report<'a> {
    system: &'a str,
    param: &'a str,
    metric: &'a str,
    unit: &'a str,
    end_ms: f64,
    seeds: SeedRange,
    lines: Vec<LineReport<'a>>,
}

#[derive(Serialize)]
struct SeedRange {
    from: u64,
    to: u64,
}

#[derive(Serialize)]
struct LineReport<'a> {
    title: String,
    metric: &'a str,
    points: Vec<PointReport>,
}

#[derive(Serialize)]
struct PointReport {
    x: Option<Value>,
    runs: u64,
    mean: Option<f64>,
    standard_deviation: Option<f64>,
    min: Option<f64>,
    max: Option<f64>,
    theory: Option<f64>,
    samples: Vec<Sample>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    ended_early: Vec<Unfinished>,
    params: Option<Values>,
}

#[derive(Serialize)]
struct Sample {
    seed: u64,
    value: f64,
}

impl Curves {
    /// A description of the cells of [`Curves::table`].
    pub fn table_title(&self) -> String {
        let quantity = with_unit(&self.y_label(), self.y_unit());
        match self.plan.seeds {
            1 => quantity,
            seeds => format!("{quantity}: the mean of {seeds} seeds (lowest to highest)"),
        }
    }

    /// The headings, then a row for each stop, with a column for each line and its theory.
    pub fn table(&self) -> Vec<Vec<String>> {
        let labels = self.stops().iter().map(|stop| stop.label.clone());
        let mut rows: Vec<_> = [self.x_label()]
            .into_iter()
            .chain(labels)
            .map(|cell| vec![cell])
            .collect();
        let mut add = |heading: String, cell: &dyn Fn(usize) -> Option<String>| {
            rows[0].push(heading);
            for (stop, row) in rows[1..].iter_mut().enumerate() {
                row.push(cell(stop).unwrap_or_else(|| MISSING_VALUE.to_owned()));
            }
        };
        let format_value = |value| number(self.scaled(value));
        for (line, title) in self.titles().into_iter().enumerate() {
            add(title.clone(), &|stop| {
                let figures = self.point(line, stop).map(|point| {
                    match [point.mean, point.min, point.max].map(format_value) {
                        [mean, min, max] if min == max => mean,
                        [mean, min, max] => format!("{mean} ({min} to {max})"),
                    }
                });
                let parts = figures.into_iter().chain(self.warning_at(line, stop));
                parts.reduce(|figures, warning| format!("{figures}; {warning}"))
            });
            if (0..self.stops().len()).any(|stop| self.theory(line, stop).is_some()) {
                let heading = match self.plan.lines.len() {
                    1 => "Theory".to_owned(),
                    _ => format!("{title} in theory"),
                };
                add(heading, &|stop| {
                    Some(format_value(self.theory(line, stop)?.value))
                });
            }
        }
        rows
    }

    /// [`Curves::table`] as an HTML table.
    pub fn table_html(&self) -> String {
        let cells = |tag: &str, texts: &[String]| -> String {
            texts
                .iter()
                .map(|text| element(tag, &escaped(text)))
                .collect()
        };
        let row = |row: &Vec<String>| {
            element(
                "tr",
                &(cells("th scope=row", &row[..1]) + &cells("td", &row[1..])),
            )
        };
        let rows = self.table();
        let mut title = self.table_title();
        let formulas = self.formulas();
        if !formulas.is_empty() {
            title += &format!(". To look the theory up: {}", formulas.join("; "));
        }
        let parts = [
            element("caption", &escaped(&title)),
            element("thead", &element("tr", &cells("th scope=col", &rows[0]))),
            element("tbody", &rows[1..].iter().map(row).collect::<String>()),
        ];
        element("table", &parts.concat())
    }

    /// A row for each point, in the metric's own unit. A gap is an empty cell. If any run ended early
    /// or failed, three more columns say how many of a point's did, how soon and why.
    pub fn csv(&self) -> String {
        let titles = self.titles();
        let has_theory = !self.formulas().is_empty();
        let mut out = String::new();
        let has_unfinished = self.has_unfinished();
        for (line, stop) in self.places() {
            let unfinished = self.unfinished(line, stop);
            let mut cells = self.csv_cells(line, stop, &titles[line]);
            if has_theory {
                cells.push((
                    "theory",
                    cell(self.theory(line, stop).map(|theory| theory.value)),
                ));
            }
            if has_unfinished {
                let first = unfinished
                    .iter()
                    .min_by_key(|run| (run.at.is_none(), run.at));
                let at = first.and_then(|run| run.at).map(|at| at.as_millis_f64());
                let cause = first.map_or(Cell::Empty, |run| Cell::Text(&run.cause));
                cells.extend([
                    ("ended_early", Cell::Int(unfinished.len() as i64)),
                    ("ended_early_at_ms", cell(at)),
                    ("ended_early_because", cause),
                ]);
            }
            if out.is_empty() {
                row(
                    cells.iter().map(|(heading, _)| Cell::Text(heading)),
                    &mut out,
                );
            }
            row(cells.into_iter().map(|(_, cell)| cell), &mut out);
        }
        out
    }

    /// A point's cells, each with its heading.
    fn csv_cells<'a>(
        &'a self,
        line: usize,
        stop: usize,
        title: &'a str,
    ) -> Vec<(&'a str, Cell<'a>)> {
        let plan = &self.plan;
        let point = self.point(line, stop);
        let setting = |text: &'a str| {
            faultline_systems::number::read(text).map_or(Cell::Text(text), Cell::Float)
        };
        let mut cells = vec![(plan.param.as_str(), setting(&plan.values[stop]))];
        match plan.second_param() {
            Some(param) => cells.push((param, setting(&plan.lines[line].set[0].1))),
            None if plan.lines.len() > 1 => cells.push(("line", Cell::Text(title))),
            None => {}
        }
        let mean = cell(point.map(|point| point.mean));
        if plan.lines.iter().any(|line| line.metric.is_some()) {
            cells.extend([
                ("metric", Cell::Text(plan.metric_of(line))),
                ("value", mean),
            ]);
        } else {
            cells.push((&plan.metric, mean));
        }
        if plan.seeds > 1 {
            cells.extend([
                ("min", cell(point.map(|point| point.min))),
                ("max", cell(point.map(|point| point.max))),
                (
                    "standard_deviation",
                    cell(point.map(|point| point.standard_deviation)),
                ),
                (
                    "runs",
                    Cell::Int(point.map_or(0, |point| point.runs as i64)),
                ),
            ]);
        }
        cells
    }

    /// Everything about the sweep, to be written as JSON. See `docs/cli.md`.
    pub fn report(&self) -> impl Serialize {
        let plan = &self.plan;
        let line = |(line, title)| LineReport {
            title,
            metric: plan.metric_of(line),
            points: (0..plan.values.len())
                .map(|stop| self.point_report(line, stop))
                .collect(),
        };
        Report {
            system: self.system.name,
            param: &plan.param,
            metric: &plan.metric,
            unit: self.metric_unit(),
            end_ms: Span::from_nanos(plan.run.at).as_millis_f64(),
            seeds: SeedRange {
                from: plan.run.seed,
                to: plan.run.seed + (plan.seeds - 1),
            },
            lines: self.titles().into_iter().enumerate().map(line).collect(),
        }
    }

    fn point_report(&self, line: usize, stop: usize) -> PointReport {
        let point = self.point(line, stop);
        let samples = self.samples(line, stop);
        let x = self.param.kind.read(&self.plan.values[stop]);
        PointReport {
            x,
            runs: point.map_or(0, |point| point.runs),
            mean: point.map(|point| point.mean),
            standard_deviation: point.map(|point| point.standard_deviation),
            min: point.map(|point| point.min),
            max: point.map(|point| point.max),
            theory: self.theory(line, stop).map(|theory| theory.value),
            samples: samples
                .into_iter()
                .map(|(seed, value)| Sample { seed, value })
                .collect(),
            ended_early: self.unfinished(line, stop),
            params: self.system.values(&self.run_at(line, stop).params).ok(),
        }
    }
}

fn cell(value: Option<f64>) -> Cell<'static> {
    value.map_or(Cell::Empty, Cell::Float)
}
