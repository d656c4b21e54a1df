//! A goal's settings, and the chart whose horizontal axis is the slider.

use std::rc::Rc;

use faultline_lesson::goals::{Chart, Dial, Offer};
use faultline_view::theme::Theme;
use yew::prelude::*;

use crate::app::el::{El, button_of, el};
use crate::workspace::slider::Slider;
use crate::workspace::sliding_chart::SlidingChart;

/// The most values that are shown as buttons; with more, the setting is a slider.
const BUTTONS_MAX: usize = 4;

pub fn view(dial: &Dial, on_move: &Callback<String>) -> El {
    let label = el("span").class("dial-label").text(dial.label.clone());
    if dial.stops.len() > BUTTONS_MAX {
        return el("div")
            .class("dial slider")
            .child(slider(dial, on_move))
            .child(label);
    }
    let stop = |(index, stop): (usize, &Offer)| {
        button_of("", stop.label.clone())
            .set("data-move", stop.command.clone())
            .state("aria-pressed", index == dial.chosen)
            .on_click(choose(stop, on_move))
    };
    let stops = el("div")
        .class("stops")
        .set("role", "group")
        .set("aria-label", dial.label.clone());
    el("div")
        .class("dial")
        .child(label)
        .child(stops.children(dial.stops.iter().enumerate().map(stop)))
}

fn choose(stop: &Offer, on_move: &Callback<String>) -> Callback<MouseEvent> {
    let command = stop.command.clone();
    on_move.reform(move |_| command.clone())
}

fn slider(dial: &Dial, on_move: &Callback<String>) -> Html {
    let offers = dial.stops.clone();
    let stops: Rc<[String]> = offers.iter().map(|stop| stop.label.clone()).collect();
    html! {
        <Slider
            label={dial.label.clone()}
            position={dial.chosen as f64}
            reading={stops[dial.chosen].clone()}
            {stops}
            has_ticks=true
            on_slide={on_move.reform(move |stop: usize| offers[stop].command.clone())}
        />
    }
}

/// The only setting of a goal, with the results of the values that were tested.
pub fn charted(
    dial: &Dial,
    chart: &Chart,
    theme: &'static Theme,
    on_move: &Callback<String>,
) -> El {
    let offers = dial.stops.clone();
    el("div").class("dial slider").child(html! {
        <SlidingChart
            chart={Rc::new(chart.drawn(dial))}
            {theme}
            stops={(0..).map(f64::from).take(dial.stops.len()).collect::<Vec<_>>()}
            selected={dial.chosen}
            label={dial.label.clone()}
            reading={dial.stops[dial.chosen].label.clone()}
            on_select={on_move.reform(move |stop: usize| offers[stop].command.clone())}
        />
    })
}
