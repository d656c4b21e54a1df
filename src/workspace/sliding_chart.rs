//! A chart with a slider along its horizontal axis, for sweeps and for goals with a setting.

use std::rc::Rc;

use faultline_page::controls::stops::{nearest, stop_after_move};
use faultline_view::chart::Chart;
use faultline_view::display::Point;
use faultline_view::theme::Theme;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::charts::drawn::{ChartCanvas, Frame};
use crate::app::el::{El, el};

/// The number of positions of the range input. Stops may be unevenly spaced, so it has far more
/// positions than pixels, which lets the thumb line up with each stop on the chart.
const POSITIONS: f32 = 1_000_000.0;
/// How near to a point a click counts as on it, in the picture's units.
const HIT_RADIUS: f32 = 16.0;

#[derive(PartialEq, Properties)]
pub struct Props {
    pub chart: Rc<Chart>,
    pub theme: &'static Theme,
    /// The ascending values at which the slider stops, and the index of the current one.
    pub stops: Vec<f64>,
    pub selected: usize,
    /// The slider's name, and its value in words.
    pub label: AttrValue,
    pub reading: AttrValue,
    pub on_select: Callback<usize>,
    /// Called on a click on a point, with the indices of its line and its stop.
    #[prop_or_default]
    pub on_point: Option<Callback<(usize, usize)>>,
}

#[component]
pub fn SlidingChart(props: &Props) -> Html {
    let frame = use_state_eq(|| None::<Frame>);
    let hovered = use_state_eq(|| None::<(usize, usize)>);
    let on_drawn = {
        let frame = frame.setter();
        Callback::from(move |drawn| frame.set(drawn))
    };
    let drawn =
        html! { <ChartCanvas chart={props.chart.clone()} theme={props.theme} {on_drawn} /> };
    let plot = el("div").class("sliding-plot").child(drawn);
    let (plot, slider) = match *frame {
        Some(frame) => {
            let pixel = |stop: &f64| frame.plot.x_of(*stop) * frame.zoom;
            let pixels: Vec<f32> = props.stops.iter().map(pixel).collect();
            let slider = slider(props, &pixels);
            (with_pointer(plot, props, frame, pixels, &hovered), slider)
        }
        // The slider must work even where the chart has no room.
        None => {
            let even: Vec<f32> = (0..props.stops.len()).map(|stop| stop as f32).collect();
            (plot, slider(props, &even).set("style", "width:100%"))
        }
    };
    el("div").class("sliding").child(plot).child(slider).into()
}

/// A click opens the point under the pointer, or else moves the slider there.
fn with_pointer(
    plot: El,
    props: &Props,
    frame: Frame,
    pixels: Vec<f32>,
    hovered: &UseStateHandle<Option<(usize, usize)>>,
) -> El {
    let chart = props.on_point.is_some().then(|| props.chart.clone());
    let point_at = move |event: &MouseEvent| {
        let [x, y] = [event.offset_x(), event.offset_y()].map(|pixels| pixels as f32 / frame.zoom);
        let (line, stop, distance) = chart.as_ref()?.nearest(&frame.plot, Point::new(x, y))?;
        (distance <= HIT_RADIUS).then_some((line, stop))
    };
    let on_click = {
        let point_at = point_at.clone();
        let on_point = props.on_point.clone();
        let on_select = props.on_select.clone();
        move |event: MouseEvent| match point_at(&event).zip(on_point.as_ref()) {
            Some((point, on_point)) => on_point.emit(point),
            None => on_select.emit(nearest(&pixels, event.offset_x() as f32)),
        }
    };
    let ring = hovered.and_then(|(line, stop)| {
        let at = frame
            .plot
            .place(*props.chart.lines().get(line)?.points().get(stop)?);
        let place = format!("left:{}px;top:{}px", at.x * frame.zoom, at.y * frame.zoom);
        Some(
            el("i")
                .class("sliding-ring")
                .set("style", place)
                .child(el("span").text("Open this run")),
        )
    });
    let enter = hovered.setter();
    let leave = hovered.setter();
    plot.on_click(on_click.into())
        .on_pointer_move(Callback::from(move |event: PointerEvent| {
            // Show the hover ring only for a mouse, because Safari swallows a tap if content
            // appears under the finger.
            enter.set(point_at(&event).filter(|_| event.pointer_type() == "mouse"));
        }))
        .on_pointer_leave(Callback::from(move |_| leave.set(None)))
        .child_some(ring)
}

/// A slider whose thumb stops at these distances from the chart's left edge.
fn slider(props: &Props, pixels: &[f32]) -> El {
    let left = pixels[0];
    let selected = props.selected;
    let width = (pixels[pixels.len() - 1] - left).max(1.0);
    let positions: Vec<f32> = pixels
        .iter()
        .map(|x| ((x - left) / width * POSITIONS).round())
        .collect();
    let position = positions[selected];
    let on_select = props.on_select.clone();
    let on_input = Callback::from(move |event: InputEvent| {
        let input: HtmlInputElement = event.target_unchecked_into();
        let stop = stop_after_move(&positions, selected, input.value_as_number() as f32);
        input.set_value(&positions[stop].to_string());
        if stop != selected {
            on_select.emit(stop);
        }
    });
    let style = format!(
        "margin-left:calc({left}px - var(--thumb)/2);width:calc({width}px + var(--thumb));--filled:{}%",
        position / POSITIONS * 100.0
    );
    el("input")
        .set("type", "range")
        .set("max", POSITIONS.to_string())
        .set("aria-label", props.label.clone())
        .set("aria-valuetext", props.reading.clone())
        .set("style", style)
        .value(position.to_string())
        .on_input(on_input)
}
