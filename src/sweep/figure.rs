//! A sweep's chart, which fills in as its runs finish.

use std::cell::RefCell;
use std::rc::Rc;

use faultline_experiments::sweeps::Curves;
use faultline_view::chart::Chart;
use faultline_view::theme::Theme;
use gloo_timers::callback::Timeout;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::StagedChart;
use super::pool::Pool;
use crate::app::dom;
use crate::app::el::el;
use crate::app::handover::Handover;
use crate::workspace::code::wire::WorkerEvent;
use crate::workspace::download::File;
use crate::workspace::share::to_clipboard;
use crate::workspace::sliding_chart::SlidingChart;

/// Results that arrive faster than this are drawn together.
const REDRAW_MS: u32 = 100;
const MAX_RECENT: usize = 8;

thread_local! {
    /// Recent sweeps, each with the index of its selected x value, cached to avoid repeating runs.
    static RECENT: RefCell<Vec<(Curves, usize)>> = const { RefCell::new(Vec::new()) };
}

/// A sweep that has been checked, without its results.
#[derive(Clone)]
pub struct CheckedSweep(pub Rc<Curves>);

impl PartialEq for CheckedSweep {
    fn eq(&self, other: &Self) -> bool {
        self.0.plan() == other.0.plan()
    }
}

#[derive(PartialEq, Properties)]
pub struct Props {
    pub sweep: CheckedSweep,
    pub theme: &'static Theme,
    /// Used when a point is clicked, to pass a "Back to the chart" notice to the page that opens
    /// that point's run.
    pub handover: Rc<Handover>,
    /// The URL fragment for "Back to the chart" in a point's run; `None` uses the current one.
    #[prop_or_default]
    pub home: Option<String>,
    /// Receives the chart, if it is shown on the stage in place of the simulation.
    #[prop_or_default]
    pub staged_chart: Option<StagedChart>,
    /// The labels to highlight.
    #[prop_or_default]
    pub marks: Vec<String>,
    /// Opens it in *Plot a sweep*.
    #[prop_or_default]
    pub on_edit: Option<Callback<()>>,
    /// Called with a better metric if the chart turns out uninformative.
    #[prop_or_default]
    pub on_better_metric: Callback<&'static str>,
}

pub struct Figure {
    pub(super) curves: Curves,
    pub(super) pool: Pool,
    pub(super) selected: usize,
    pub(super) shows_table: bool,
    /// The result message of the last button press.
    pub(super) outcome: Option<String>,
    /// A link that the clipboard did not take.
    pub(super) link: Option<String>,
    redraw: Option<Timeout>,
}

pub enum Msg {
    WorkerEvent(u32, WorkerEvent),
    Redraw,
    StopOrContinue,
    Select(usize),
    /// Opens the run behind a point, given the indices of its curve and its x value.
    Open(usize, usize),
    Table,
    Share,
    Copied(Result<(), String>),
    SaveSvg,
    SaveCsv,
}

impl Component for Figure {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let mut figure = Self {
            curves: Curves::clone(&ctx.props().sweep.0),
            pool: Pool::new(
                ctx.link()
                    .callback(|(id, event)| Msg::WorkerEvent(id, event)),
            ),
            selected: 0,
            shows_table: false,
            outcome: None,
            link: None,
            redraw: None,
        };
        figure.begin(ctx);
        figure
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        if ctx.props().sweep != old.sweep {
            self.remember();
            self.curves = Curves::clone(&ctx.props().sweep.0);
            self.begin(ctx);
        }
        true
    }

    fn rendered(&mut self, ctx: &Context<Self>, _first: bool) {
        if let Some(staged_chart) = &ctx.props().staged_chart {
            let curves = self.curves.clone();
            let draw = move || curves.svg();
            staged_chart.set(Some(Box::new(draw)));
        }
    }

    fn destroy(&mut self, ctx: &Context<Self>) {
        if let Some(staged_chart) = &ctx.props().staged_chart {
            staged_chart.set(None);
        }
        self.remember();
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::WorkerEvent(id, event) => {
                self.pool.handle_event(id, event, &mut self.curves);
                if self.pool.is_busy() {
                    let link = ctx.link().clone();
                    let redraw = move || link.send_message(Msg::Redraw);
                    self.redraw
                        .get_or_insert_with(|| Timeout::new(REDRAW_MS, redraw));
                    return false;
                }
                self.report(ctx);
            }
            Msg::Redraw => self.redraw = None,
            Msg::StopOrContinue if self.pool.is_busy() => self.pool.stop(),
            Msg::StopOrContinue => self.pool.start(&self.curves),
            Msg::Select(stop) => self.selected = stop,
            Msg::Open(line, stop) => self.open(ctx, line, stop),
            Msg::Table => self.shows_table = !self.shows_table,
            Msg::Share => self.share(ctx),
            Msg::Copied(result) => {
                let text = if result.is_ok() {
                    "Link copied."
                } else {
                    "Copy this link:"
                };
                self.outcome = Some(text.to_owned());
                self.link = result.err();
            }
            Msg::SaveSvg => self.save(&self.curves.svg(), "svg", "image/svg+xml"),
            Msg::SaveCsv => self.save(&self.curves.csv(), "csv", "text/csv"),
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let curves = &self.curves;
        let link = ctx.link();
        let main = if self.shows_table {
            el("div")
                .class("sweep-table")
                .set("role", "region")
                .set("aria-label", "The chart as a table")
                .set("tabindex", "0")
                .child(Html::from_html_unchecked(curves.table_html().into()))
                .into()
        } else {
            html! {
                <SlidingChart
                    chart={Rc::new(self.chart(&ctx.props().marks))}
                    theme={ctx.props().theme}
                    stops={curves.stops().iter().map(|stop| stop.x).collect::<Vec<_>>()}
                    selected={self.selected}
                    label={curves.x_label()}
                    reading={curves.reading(self.selected)}
                    on_select={link.callback(Msg::Select)}
                    on_point={link.callback(|(line, stop)| Msg::Open(line, stop))}
                />
            }
        };
        el("div")
            .class("sweep")
            .flag("data-complete", curves.pending().next().is_none())
            .child(main)
            .child(self.panel(ctx))
            .into()
    }
}

impl Figure {
    fn begin(&mut self, ctx: &Context<Self>) {
        self.selected = self.curves.selected();
        self.outcome = None;
        self.link = None;
        RECENT.with_borrow(|recent| {
            for (other, selected) in recent.iter().rev() {
                self.curves.reuse(other);
                if other.plan() == self.curves.plan() {
                    self.selected = *selected;
                }
            }
        });
        self.pool.start(&self.curves);
        self.report(ctx);
    }

    fn remember(&self) {
        RECENT.with_borrow_mut(|recent| {
            recent.insert(0, (self.curves.clone(), self.selected));
            recent.truncate(MAX_RECENT);
        });
    }

    fn report(&self, ctx: &Context<Self>) {
        if self.curves.pending().next().is_none() {
            self.remember();
        }
        if let Some(metric) = self.curves.livelier_metric() {
            ctx.props().on_better_metric.emit(metric);
        }
    }

    fn chart(&self, marks: &[String]) -> Chart {
        let mut chart = self.curves.chart(Some(self.selected));
        marks.iter().for_each(|text| chart.highlight(text));
        chart
    }

    fn open(&mut self, ctx: &Context<Self>, line: usize, stop: usize) {
        self.selected = stop;
        let address = match self.curves.run_address(line, stop) {
            Ok(address) => address,
            Err(why) => {
                self.outcome = Some(format!("This run cannot be opened: {why}."));
                return;
            }
        };
        let home = ctx
            .props()
            .home
            .clone()
            .unwrap_or_else(|| format!("#{}", dom::fragment()));
        // Put the chart's address in the current history entry, so that the browser's Back button
        // also returns to the chart.
        dom::replace_fragment(&home);
        let notice = el("nav")
            .class("notice way-back")
            .set("aria-label", "The chart that this run is from")
            .child(el("p").text(self.curves.run_caption(line, stop)))
            .child(
                el("a")
                    .class("btn")
                    .id("back-to-chart")
                    .set("href", home)
                    .text("Back to the chart"),
            );
        ctx.props().handover.way_back.set(notice.into());
        dom::go(&address);
    }

    fn share(&mut self, ctx: &Context<Self>) {
        match self.curves.plan().address() {
            Ok(fragment) => {
                let address = dom::base_address() + &fragment;
                let link = ctx.link().clone();
                spawn_local(async move {
                    let is_copied = to_clipboard(&address).await;
                    link.send_message(Msg::Copied(is_copied.then_some(()).ok_or(address)));
                });
            }
            Err(why) => self.outcome = Some(format!("This chart does not fit in a link: {why}.")),
        }
    }

    fn save(&mut self, text: &str, extension: &str, media_type: &str) {
        let system = self.curves.run(0).system;
        let metric = self.curves.metric_of(0);
        let mut file = File::new();
        file.text().push_str(text);
        if !file.save(
            &format!("faultline-{system}-{metric}.{extension}"),
            media_type,
        ) {
            self.outcome = Some("This browser could not save the file.".to_owned());
        }
    }
}
