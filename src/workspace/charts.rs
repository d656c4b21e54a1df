//! The charts of a run: its metrics over time, and over many seeds.
//!
//! A run keeps no history of its metrics, so they are sampled from a copy of the run, for a few
//! milliseconds per frame, as far as the run has been computed. After a change to the run, sampling
//! restarts from the time of the change.

pub mod drawn;
mod many;
mod plot;
mod table;

use std::cell::RefCell;
use std::rc::Rc;

use faultline_page::metrics::chart_data::{self, Data};
use faultline_page::metrics::names;
use faultline_session::Session;
use faultline_session::samples::Samples;
use faultline_sim::{Span, Time};
use faultline_systems::MetricSpec;
use yew::prelude::*;

use super::download::{self, File};
use super::frames::{Frames, within};
use super::intent::{Intent, Workspace};
use crate::app::dom;
use crate::app::el::{El, el};

use many::Many;
use plot::Plot;
use table::Table;

/// Rows of a table over time, at most: about two for each pixel of a phone.
const MAX_ROWS: u64 = 300;
/// Time budget for sampling in each frame.
const BUDGET_MS: f64 = 4.0;
/// Events to process between checks of the clock.
const EVENTS_PER_BATCH: u64 = 1_000;
/// Intervals between redraws while samples arrive: of the chart, and of the slower table.
const PICTURE_EVERY_MS: f64 = 120.0;
const TABLE_EVERY_MS: f64 = 600.0;

/// The charts in the *Inspect* panel.
pub fn content(workspace: &Workspace) -> Html {
    html! { <Charts workspace={workspace.clone()} /> }
}

#[derive(PartialEq, Properties)]
struct Props {
    workspace: Workspace,
}

/// The selected view.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
enum Mode {
    #[default]
    Chart,
    Table,
    Many,
}

struct Charts {
    mode: Mode,
    /// The metric that the reader chose.
    chosen: Option<&'static MetricSpec>,
    /// The metric that is shown until the reader chooses one.
    first: Option<&'static MetricSpec>,
    sampled: Rc<RefCell<Sampled>>,
    frames: Frames,
    data: Option<Rc<Data>>,
}

/// Sampling state, advanced in each animation frame.
struct Sampled {
    samples: Samples,
    /// The time up to which the run has been computed.
    computed_until: Time,
    every_ms: f64,
    last_update_ms: f64,
}

enum Msg {
    Sampled,
    Mode(Mode),
    Metric(String),
    Save,
}

impl Sampled {
    fn new(session: &Session) -> Self {
        Self {
            samples: Samples::new(session, sample_interval(session)),
            computed_until: computed_until(session),
            every_ms: PICTURE_EVERY_MS,
            last_update_ms: 0.0,
        }
    }

    /// Catches up with the session. Returns whether its run has changed.
    fn follow(&mut self, session: &Session) -> bool {
        self.computed_until = computed_until(session);
        if self.samples.every() == sample_interval(session) {
            return self.samples.follow(session);
        }
        self.samples = Samples::new(session, sample_interval(session));
        true
    }

    /// Samples for part of a frame. Returns whether sampling is done, and whether an update is due.
    fn run_slice(&mut self) -> (bool, bool) {
        let done = within(BUDGET_MS, || {
            self.samples.step(self.computed_until, EVENTS_PER_BATCH)
        });
        let now_ms = dom::clock_ms();
        let is_update_due = done || now_ms - self.last_update_ms >= self.every_ms;
        if is_update_due {
            self.last_update_ms = now_ms;
        }
        (done, is_update_due)
    }

    fn is_done(&self) -> bool {
        self.samples.next() > self.computed_until
    }
}

/// A sampling interval that is fine enough for the chart.
fn sample_interval(session: &Session) -> Span {
    Samples::interval(axis_end(session) - Time::ZERO, MAX_ROWS)
}

/// The end of the chart's time axis: not far beyond the computed part of the run, so that a new run
/// is not squeezed against the edge. It grows in round steps, because each change means sampling
/// again.
fn axis_end(session: &Session) -> Time {
    // If nothing has been computed yet, the axis would be one nanosecond long, so use one second.
    if computed_until(session) == Time::ZERO {
        return Time::from_secs(1).min(session.end());
    }
    let length = Samples::interval(computed_until(session) - Time::ZERO, 1);
    (Time::ZERO + length).min(session.end())
}

/// How far all panes have been computed.
fn computed_until(session: &Session) -> Time {
    let panes = 0..session.pane_count();
    let earliest = panes.map(|pane| session.lab(pane).furthest()).min();
    earliest.unwrap_or(Time::ZERO).min(session.end())
}

impl Component for Charts {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let player = &ctx.props().workspace.player;
        let sampled = Rc::new(RefCell::new(player.read(Sampled::new)));
        let work = sampled.clone();
        let link = ctx.link().clone();
        let frames = Frames::new(move || {
            let (done, is_update_due) = work.borrow_mut().run_slice();
            if is_update_due {
                link.send_message(Msg::Sampled);
            }
            !done
        });
        frames.wake();
        let mut charts = Self {
            mode: Mode::default(),
            chosen: None,
            first: None,
            sampled,
            frames,
            data: None,
        };
        charts.read(ctx);
        charts
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &Props) -> bool {
        let mut sampled = self.sampled.borrow_mut();
        let player = &ctx.props().workspace.player;
        let has_changed = player.read(|session| sampled.follow(session));
        if !sampled.is_done() {
            self.frames.wake();
        }
        drop(sampled);
        if has_changed {
            self.read(ctx);
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Sampled => self.read(ctx),
            Msg::Mode(mode) => {
                self.mode = mode;
                self.sampled.borrow_mut().every_ms = match mode {
                    Mode::Table => TABLE_EVERY_MS,
                    _ => PICTURE_EVERY_MS,
                };
            }
            Msg::Metric(name) => {
                let system = ctx.props().workspace.player.read(Session::system);
                self.chosen = system.metrics.iter().find(|spec| spec.name == name);
                self.read(ctx);
            }
            Msg::Save => {
                if !self.save(ctx) {
                    let why = "Your browser blocked the download.";
                    ctx.props().workspace.intend(Intent::Refuse(why.to_owned()));
                }
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let body = match self.mode {
            Mode::Chart => self.plot(ctx),
            Mode::Table => self.data.as_ref().map_or_else(Html::default, |data| {
                html! { <Table data={Rc::clone(data)} /> }
            }),
            Mode::Many => {
                let metric = self.chosen.or(self.first);
                html! { <Many workspace={ctx.props().workspace.clone()} {metric} /> }
            }
        };
        // Only the table lists the warnings: the chart shows them as labels, and *Many runs* has
        // its own.
        let data = self.data.iter().filter(|_| self.mode == Mode::Table);
        let warnings = data.flat_map(|data| &data.warnings).map(|text| {
            let text = format!("{text}, so later rows do not describe a working system.");
            el("p").class("fault").text(text)
        });
        el("div")
            .class("charts")
            .child(self.tools(ctx))
            .children(warnings)
            .child(body)
            .into()
    }
}

impl Charts {
    /// Builds the displayed data from the samples.
    fn read(&mut self, ctx: &Context<Self>) {
        let sampled = self.sampled.borrow();
        let table = sampled.samples.table();
        let player = &ctx.props().workspace.player;
        if self.chosen.is_none() {
            // Keep the default metric once its values vary, so that the chart does not switch
            // metrics.
            let shows = |spec| chart_data::changes(table, spec);
            if !self.first.is_some_and(shows) {
                self.first = player.read(|session| chart_data::default_metric(session, table));
            }
        }
        let data = |spec| player.read(|session| Data::new(session, table, spec, axis_end(session)));
        self.data = self.chosen.or(self.first).map(|spec| Rc::new(data(spec)));
    }

    fn plot(&self, ctx: &Context<Self>) -> Html {
        let Some(data) = &self.data else {
            return Html::default();
        };
        let workspace = &ctx.props().workspace;
        let on_go = workspace.on_intent.reform(Intent::Seek);
        html! {
            <Plot data={Rc::clone(data)} workspace={workspace.clone()} {on_go} />
        }
    }

    fn tools(&self, ctx: &Context<Self>) -> El {
        let link = ctx.link();
        let mode = |mode: Mode, id: &'static str, name: &'static str| {
            el("button")
                .class("btn quiet")
                .id(id)
                .set("type", "button")
                .state("aria-pressed", self.mode == mode)
                .on_click(link.callback(move |_| Msg::Mode(mode)))
                .text(name)
        };
        let modes = el("div")
            .class("row")
            .set("role", "group")
            .set("aria-label", "Show")
            .children([
                mode(Mode::Chart, "as-chart", "Chart"),
                mode(Mode::Table, "as-table", "Table"),
                mode(Mode::Many, "as-many", "Many runs"),
            ]);
        let save = el("button")
            .class("btn quiet")
            .id("chart-csv")
            .set("type", "button")
            .set(
                "title",
                "Download every metric over time, for use in a spreadsheet",
            )
            .on_click(link.callback(|_| Msg::Save))
            .text("Save as CSV");
        el("div")
            .class("charts-tools row")
            .child(self.chooser(ctx))
            .child(modes)
            .child_some((self.mode != Mode::Many).then_some(save))
            .child(self.progress())
    }

    fn chooser(&self, ctx: &Context<Self>) -> El {
        let metrics = ctx.props().workspace.player.read(|session| {
            let info = session.system();
            chart_data::numeric(session)
                .into_iter()
                .map(|spec| (spec, info.charts.contains(&spec.name)))
                .collect::<Vec<_>>()
        });
        let current = self.chosen.or(self.first).map(|spec| spec.name);
        let options = |wants_key: bool| {
            let matching = metrics
                .iter()
                .filter(move |(_, is_key)| *is_key == wants_key);
            matching.map(|(spec, _)| {
                el("option")
                    .set("value", spec.name)
                    .set("title", spec.help)
                    .flag("selected", current == Some(spec.name))
                    .text(names::titled(spec))
            })
        };
        let group = |label, wants_key| {
            el("optgroup")
                .set("label", label)
                .children(options(wants_key))
        };
        let on_pick = ctx.link().callback(|event: Event| {
            let list = event.target_unchecked_into::<web_sys::HtmlSelectElement>();
            Msg::Metric(list.value())
        });
        el("select")
            .class("select")
            .id("chart-metric")
            .set("aria-label", "Metric")
            .on_change(on_pick)
            .children([group("Key metrics", true), group("Other metrics", false)])
    }

    /// The sampling progress indicator.
    fn progress(&self) -> El {
        let sampled = self.sampled.borrow();
        let indicator = el("span").class("charts-progress").set("role", "status");
        if sampled.is_done() {
            return indicator;
        }
        let share = sampled.samples.next().as_nanos() as f64
            / sampled.computed_until.as_nanos().max(1) as f64;
        indicator.text(format!("{:.0}% measured", share * 100.0))
    }

    fn save(&self, ctx: &Context<Self>) -> bool {
        let sampled = self.sampled.borrow();
        ctx.props().workspace.player.read(|session| {
            let mut file = File::new();
            faultline_exports::table(session, sampled.samples.table(), file.text());
            file.save(&download::name(session, "over-time", "csv"), "text/csv")
        })
    }
}
