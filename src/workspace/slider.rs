//! The slider of a setting, for the *Settings* tab, a lesson's step, a goal and the hash playground.

use std::rc::Rc;

use faultline_page::controls::slider::stop_after_nudge;
use faultline_page::controls::ticks::{self, Tick};
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use super::canvas::letters;
use super::watch::SizeWatch;
use crate::app::el::{El, el};

/// The range input's units per stop. A typed value may lie between two stops.
const UNITS: f64 = 100.0;
/// The thumb's width in ems of the ticks' font, to within a few pixels; see `experiment.css`.
const THUMB_EMS: f32 = 1.5;
const KEYS: [&str; 8] = [
    "ArrowLeft",
    "ArrowRight",
    "ArrowUp",
    "ArrowDown",
    "PageUp",
    "PageDown",
    "Home",
    "End",
];

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    #[prop_or_default]
    pub id: Option<AttrValue>,
    /// Its accessible name.
    pub label: AttrValue,
    /// The label of each stop.
    pub stops: Rc<[String]>,
    /// The thumb's place as an index with a fraction, and its value in words.
    pub position: f64,
    pub reading: AttrValue,
    /// The place of the value that the reader started from, if the thumb has left it.
    #[prop_or_default]
    pub origin: Option<f64>,
    /// Whether the stops are named beneath the track, as far as there is room.
    #[prop_or_default]
    pub has_ticks: bool,
    /// Whether only the last stop of a gesture is reported, for settings that are slow to apply.
    #[prop_or_default]
    pub waits_for_release: bool,
    /// Called with each stop that the thumb reaches, and then at the end of the gesture.
    pub on_slide: Callback<usize>,
    #[prop_or_default]
    pub on_release: Callback<()>,
}

pub enum Msg {
    Grab(Grip),
    /// The input has moved to this position.
    Move(f64),
    /// A stop's name was clicked.
    Pick(usize),
    /// The input's `change` event, which a held key fires at every repeat.
    Commit,
    Release,
    /// The row of ticks, or its font, has another size.
    Resize,
}

#[derive(Clone, Copy, PartialEq)]
pub enum Grip {
    Pointer,
    Key,
}

#[derive(Default)]
pub struct Slider {
    grip: Option<Grip>,
    /// Whether the pointer is moving the thumb. This stays set after a `pointercancel`, because a
    /// browser may continue the drag regardless.
    follows_pointer: bool,
    /// The latest stop of the current gesture.
    reached: Option<usize>,
    ticks: NodeRef,
    /// The width of the row of ticks, in ems.
    ticks_width: f32,
    ticks_watch: Option<SizeWatch>,
}

impl Slider {
    fn position(&self, props: &Props) -> f64 {
        let waiting = self.reached.filter(|_| props.waits_for_release);
        waiting.map_or(props.position, |stop| stop as f64)
    }

    fn slide(&mut self, props: &Props, stop: usize) {
        let stop = stop.min(props.stops.len().saturating_sub(1));
        // If a value is refused, the thumb does not move, so each further pixel of the drag would
        // send the same stop again. Ignore those repeats.
        let is_repeated = self.follows_pointer && self.reached == Some(stop);
        if stop as f64 != self.position(props) && !is_repeated {
            self.reached = Some(stop);
            if !props.waits_for_release {
                props.on_slide.emit(stop);
            }
        }
        if self.grip.is_none() {
            self.release(props);
        }
    }

    fn release(&mut self, props: &Props) {
        self.grip = None;
        let Some(stop) = self.reached.take() else {
            return;
        };
        if props.waits_for_release && stop as f64 != props.position {
            props.on_slide.emit(stop);
        }
        props.on_release.emit(());
    }

    fn input(&self, ctx: &Context<Self>) -> El {
        let props = ctx.props();
        let link = ctx.link();
        let waiting = self.reached.filter(|_| props.waits_for_release);
        let reading = waiting.and_then(|stop| props.stops.get(stop).cloned());
        let is_move = |event: &KeyboardEvent| KEYS.contains(&event.key().as_str());
        el("input")
            .set("type", "range")
            .set_some("id", props.id.clone())
            .set("max", (last_stop(props) * UNITS).to_string())
            .set("aria-label", props.label.clone())
            .set(
                "aria-valuetext",
                reading.map_or_else(|| props.reading.clone(), AttrValue::from),
            )
            .value((self.position(props) * UNITS).round().to_string())
            .on_pointer_down(link.callback(|_| Msg::Grab(Grip::Pointer)))
            .on_pointer_up(link.callback(|_| Msg::Release))
            .on_pointer_cancel(link.callback(|_| Msg::Release))
            .on_key_down(link.batch_callback(move |event: KeyboardEvent| {
                is_move(&event).then_some(Msg::Grab(Grip::Key))
            }))
            .on_key_up(link.batch_callback(move |event: KeyboardEvent| {
                is_move(&event).then_some(Msg::Release)
            }))
            .on_blur(link.callback(|_| Msg::Release))
            .on_change(link.callback(|_| Msg::Commit))
            .on_input(link.callback(|event: InputEvent| {
                let input: HtmlInputElement = event.target_unchecked_into();
                Msg::Move(input.value_as_number() / UNITS)
            }))
    }
}

impl Component for Slider {
    type Message = Msg;
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Self::default()
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let props = ctx.props();
        match msg {
            Msg::Grab(grip) => {
                self.grip = Some(grip);
                self.follows_pointer = grip == Grip::Pointer;
                return false;
            }
            Msg::Move(to) if self.follows_pointer => self.slide(props, to.round() as usize),
            Msg::Move(to) => self.slide(props, stop_after_nudge(self.position(props), to)),
            Msg::Pick(stop) => self.slide(props, stop),
            Msg::Commit if self.grip == Some(Grip::Key) => return false,
            Msg::Commit | Msg::Release => self.release(props),
            Msg::Resize => {
                let ems = |row: Element| f64::from(row.client_width()) / letters(&row);
                self.ticks_width = self.ticks.cast().map_or(0.0, ems) as f32;
            }
        }
        // Re-rendering snaps the thumb back to a stop.
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        let at = |position: f64| format!("--at:{}", position / last_stop(props));
        let origin = props
            .origin
            .map(|position| el("i").class("origin").set("style", at(position)));
        let waiting = self.reached.filter(|_| props.waits_for_release);
        let preview = waiting
            .and_then(|stop| props.stops.get(stop))
            .map(|label| el("b").class("bubble").text(label.clone()));
        // The ticks need no keyboard support, because the input itself has it.
        let chosen = (props.position.fract() == 0.0).then_some(props.position as usize);
        let tick = |Tick { stop, left, right }| {
            el("span")
                .class_if("notch", Some(stop) == chosen, "chosen")
                .set("style", format!("left:{left}em;width:{}em", right - left))
                .on_click(ctx.link().callback(move |_| Msg::Pick(stop)))
                .text(props.stops[stop].clone())
        };
        let ticks = props.has_ticks.then(|| {
            let shown = ticks::thinned(&props.stops, chosen, self.ticks_width, THUMB_EMS);
            el("div")
                .class("ticks")
                .node(&self.ticks)
                .set("aria-hidden", "true")
                .children(shown.into_iter().map(tick))
        });
        el("div")
            .class_if("rail", props.origin.is_some(), "moved")
            .set("style", at(self.position(props)))
            .child(self.input(ctx))
            .child_some(origin)
            .child_some(preview)
            .child_some(ticks)
            .into()
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        let Some(row) = self.ticks.cast::<Element>() else {
            self.ticks_watch = None;
            return;
        };
        if self.ticks_watch.is_none() {
            let link = ctx.link().clone();
            let watch = SizeWatch::new(move || link.send_message(Msg::Resize));
            self.ticks_watch = watch.inspect(|watch| watch.add(&row));
        }
    }

    /// A slider that disappears in mid-gesture must not leave the page waiting for its release.
    fn destroy(&mut self, ctx: &Context<Self>) {
        if self.reached.is_some() {
            ctx.props().on_release.emit(());
        }
    }
}

fn last_stop(props: &Props) -> f64 {
    props.stops.len().saturating_sub(1).max(1) as f64
}
