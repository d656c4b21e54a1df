//! A chart on a canvas.

use std::rc::Rc;

use faultline_view::chart::{Chart, Plot};
use faultline_view::display::DisplayList;
use faultline_view::theme::Theme;
use web_sys::HtmlCanvasElement;
use yew::prelude::*;

use crate::app::el::el;
use crate::workspace::canvas::Canvas;
use crate::workspace::watch::SizeWatch;

/// The position and scale of a chart's plot area on its canvas.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Frame {
    /// In the picture's units.
    pub plot: Plot,
    /// CSS pixels per picture unit.
    pub zoom: f32,
}

/// Paints a chart over a whole canvas; none if there is no room.
pub fn draw(chart: &Chart, element: &HtmlCanvasElement, theme: &Theme) -> Option<Frame> {
    let mut canvas = Canvas::new(element.clone())?;
    let mut list = DisplayList::new();
    canvas.fit();
    let plot = chart.paint(canvas.size(), &mut list);
    canvas.paint(&list, theme);
    let zoom = canvas.zoom();
    plot.map(|plot| Frame { plot, zoom })
}

#[derive(PartialEq, Properties)]
pub struct Props {
    pub chart: Rc<Chart>,
    pub theme: &'static Theme,
    /// A text alternative in place of the chart's own.
    #[prop_or_default]
    pub label: Option<AttrValue>,
    /// Called with the plot's position after every painting.
    #[prop_or_default]
    pub on_drawn: Callback<Option<Frame>>,
}

/// A canvas in a box, with the chart's text alternative.
#[component]
pub fn ChartCanvas(props: &Props) -> Html {
    let node = use_node_ref();
    {
        let node = node.clone();
        let on_drawn = props.on_drawn.clone();
        use_effect_with((props.chart.clone(), props.theme), move |(chart, theme)| {
            let chart = chart.clone();
            let theme = *theme;
            let watch = node.cast::<HtmlCanvasElement>().and_then(|canvas| {
                let target = canvas.clone();
                // The observer calls once at first, which draws the picture.
                SizeWatch::new(move || on_drawn.emit(draw(&chart, &target, theme)))
                    .inspect(|watch| watch.add(&canvas))
            });
            move || drop(watch)
        });
    }
    let label = props
        .label
        .clone()
        .unwrap_or_else(|| props.chart.describe().join(" ").into());
    let canvas = el("canvas").set("role", "img").set("aria-label", label);
    el("div").class("picture").child(canvas.node(&node)).into()
}
