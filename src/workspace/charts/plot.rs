//! A chart on a canvas, with the run's cursor and the values at the time under the pointer.
//!
//! For the keyboard it acts as a slider over time: the arrow keys read values, and Enter seeks
//! there.

use std::cell::RefCell;
use std::rc::Rc;

use faultline_page::metrics::chart_data::{Data, short, text};
use faultline_run::outcome::Number;
use faultline_view::theme::Theme;
use wasm_bindgen::JsCast;
use web_sys::{HtmlCanvasElement, HtmlElement};
use yew::prelude::*;

use super::drawn::{Frame, draw};
use crate::app::el::{El, el};
use crate::workspace::frames::Frames;
use crate::workspace::intent::Workspace;
use crate::workspace::watch::SizeWatch;

/// More values than this are set in two columns.
const MAX_VALUES_IN_ONE_COLUMN: usize = 4;
/// Samples that Page Up and Page Down pass over.
const SAMPLES_PER_PAGE: usize = 10;

#[derive(PartialEq, Properties)]
pub struct Props {
    /// The data to plot.
    pub data: Rc<Data>,
    /// The run.
    pub workspace: Workspace,
    /// Called with the time, in nanoseconds, that the reader wants to go to.
    pub on_go: Callback<u64>,
}

/// A chart over time.
pub struct Plot {
    /// The sample whose values are read out.
    sample: Option<usize>,
    /// The keyboard chose the sample, so it stays when the pointer leaves the chart.
    by_key: bool,
    /// The plot area of the chart that was drawn last.
    frame: Rc<RefCell<Option<Frame>>>,
    canvas: NodeRef,
    /// The data, theme and canvas size of the last drawing.
    drawn: Option<(Rc<Data>, &'static Theme, (i32, i32))>,
    frames: Frames,
    watch: Option<SizeWatch>,
}

pub enum Msg {
    Resized,
    Point(f64),
    Leave,
    Go,
    Key(KeyboardEvent),
    Focus(bool),
}

impl Component for Plot {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let frame = Rc::new(RefCell::new(None));
        let canvas = NodeRef::default();
        let drawn = frame.clone();
        let node = canvas.clone();
        let player = ctx.props().workspace.player.clone();
        // Move the cursor's line on every animation frame.
        let frames = Frames::new(move || {
            let now = player.read(|session| session.now().as_nanos());
            place(&node, drawn.borrow().as_ref(), "--now", now as f64 / 1e9);
            player.playing()
        });
        Self {
            sample: None,
            by_key: false,
            frame,
            canvas,
            drawn: None,
            frames,
            watch: None,
        }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let data = &ctx.props().data;
        match msg {
            Msg::Point(x) => {
                let frame = self.frame.borrow();
                let sample = frame
                    .as_ref()
                    .map(|frame| data.index_at(frame.plot.value_at(x as f32 / frame.zoom)));
                self.by_key = false;
                std::mem::replace(&mut self.sample, sample) != sample
            }
            Msg::Resized => true,
            Msg::Leave => {
                self.sample = self.sample.filter(|_| self.by_key);
                true
            }
            Msg::Focus(focused) => {
                // If the focus came from a click, keep the sample that the pointer chose.
                if !focused || self.sample.is_none() {
                    self.by_key = focused;
                    self.sample = focused.then(|| self.at_cursor(ctx));
                }
                true
            }
            Msg::Go => {
                if let Some(time) = self.sample.and_then(|index| data.times.get(index)) {
                    ctx.props().on_go.emit((time * 1e9).round() as u64);
                }
                false
            }
            Msg::Key(event) => self.key(ctx, &event),
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let data = &ctx.props().data;
        let link = ctx.link();
        let last = data.times.len().saturating_sub(1);
        let index = self.sample.unwrap_or_else(|| self.at_cursor(ctx)).min(last);
        let on_point = |event: PointerEvent| Msg::Point(event.offset_x().into());
        let sample = self.sample.map(|index| index.min(last));
        let more = (data.left_out > 0).then(|| {
            let note = format!("Plus {} more in the CSV file.", data.left_out);
            el("p").class("plot-more").text(note)
        });
        el("div")
            .class("plot")
            .id("chart")
            .flag(
                "data-many",
                data.chart.lines().len() > MAX_VALUES_IN_ONE_COLUMN,
            )
            .set("tabindex", "0")
            .set("role", "slider")
            .set("aria-label", data.name.clone())
            .set("aria-valuemin", "0")
            .set("aria-valuemax", last.to_string())
            .set("aria-valuenow", index.to_string())
            .set("aria-valuetext", data.spoken(index))
            .on_pointer_move(link.callback(on_point))
            .on_pointer_leave(link.callback(|_| Msg::Leave))
            .on_click(link.batch_callback(|event: MouseEvent| {
                vec![Msg::Point(event.offset_x().into()), Msg::Go]
            }))
            .on_key_down(link.callback(Msg::Key))
            .on_focus(link.callback(|_| Msg::Focus(true)))
            .on_blur(link.callback(|_| Msg::Focus(false)))
            .child(el("canvas").set("aria-hidden", "true").node(&self.canvas))
            .child(el("i").class("plot-now"))
            .child_some(sample.map(|_| el("i").class("plot-line")))
            .child_some(sample.and_then(|index| reading(data, index)))
            .child_some(more)
            .into()
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        let Some(element) = self.canvas.cast::<HtmlCanvasElement>() else {
            return;
        };
        if first {
            let link = ctx.link().clone();
            self.watch = SizeWatch::new(move || link.send_message(Msg::Resized));
            if let Some(watch) = &self.watch {
                watch.add(&element);
            }
            return;
        }
        self.draw(ctx, &element);
    }
}

impl Plot {
    fn draw(&mut self, ctx: &Context<Self>, canvas: &HtmlCanvasElement) {
        let Props {
            data, workspace, ..
        } = ctx.props();
        // Selecting another sample does not redraw the chart.
        let size = (canvas.client_width(), canvas.client_height());
        let drawn = (Rc::clone(data), workspace.theme, size);
        if self.drawn.as_ref() != Some(&drawn) {
            self.frame
                .replace(draw(&data.chart, canvas, workspace.theme));
            self.drawn = Some(drawn);
        }
        let frame = self.frame.borrow();
        let now = workspace.player.read(|session| session.now().as_nanos());
        place(&self.canvas, frame.as_ref(), "--now", now as f64 / 1e9);
        if let Some(time) = self.sample.and_then(|index| data.times.get(index)) {
            place(&self.canvas, frame.as_ref(), "--read", *time);
        }
        if workspace.player.playing() {
            self.frames.wake();
        }
    }

    /// The sample at the run's cursor.
    fn at_cursor(&self, ctx: &Context<Self>) -> usize {
        let Props {
            data, workspace, ..
        } = ctx.props();
        let now = workspace.player.read(|session| session.now().as_nanos());
        data.index_at(now as f64 / 1e9)
    }

    fn key(&mut self, ctx: &Context<Self>, event: &KeyboardEvent) -> bool {
        let last = ctx.props().data.times.len().saturating_sub(1);
        let now = self.sample.unwrap_or_else(|| self.at_cursor(ctx));
        let next = match event.key().as_str() {
            "ArrowLeft" | "ArrowDown" => now.saturating_sub(1),
            "ArrowRight" | "ArrowUp" => now + 1,
            "PageDown" => now.saturating_sub(SAMPLES_PER_PAGE),
            "PageUp" => now + SAMPLES_PER_PAGE,
            "Home" => 0,
            "End" => last,
            "Enter" => {
                event.prevent_default();
                ctx.link().send_message(Msg::Go);
                return false;
            }
            _ => return false,
        };
        event.prevent_default();
        self.by_key = true;
        self.sample = Some(next.min(last));
        true
    }
}

/// Passes a moment's position to the style sheet.
fn place(canvas: &NodeRef, frame: Option<&Frame>, name: &str, seconds: f64) {
    let plot = canvas
        .cast::<HtmlElement>()
        .and_then(|canvas| canvas.offset_parent())
        .and_then(|plot| plot.dyn_into::<HtmlElement>().ok());
    let (Some(plot), Some(frame)) = (plot, frame) else {
        return;
    };
    let places = [
        (name, frame.plot.x_of(seconds)),
        ("--top", frame.plot.area().y),
        ("--high", frame.plot.area().height),
    ];
    for (name, place) in places {
        let _ = plot
            .style()
            .set_property(name, &format!("{:.1}px", place * frame.zoom));
    }
}

/// The values at a sample. Near the chart's right edge, they are shown to the left of their line.
fn reading(data: &Data, index: usize) -> Option<El> {
    let time = data.times.get(index)?;
    let row = data.rows.get(index)?;
    let value = |(line, number): (usize, &Option<Number>)| {
        let number = number.map_or_else(|| "\u{2013}".to_owned(), text);
        let name = el("span").text(data.label(line).to_owned());
        el("li").child(name).child(el("b").text(number))
    };
    let values = row.iter().enumerate().map(value);
    let many = row.len() > MAX_VALUES_IN_ONE_COLUMN;
    let list = el("ul").flag("data-many", many).children(values);
    let moment = el("b").text(format!("{} s", short(*time)));
    let reading = el("div").class_if("plot-reading figures", *time > data.end / 2.0, "left");
    Some(reading.child(moment).child(list))
}
