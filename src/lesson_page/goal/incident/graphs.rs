//! A dashboard's two charts, one above the other, with their time axes in line.

use std::rc::Rc;

use faultline_view::chart::Chart;
use faultline_view::theme::Theme;
use yew::prelude::*;

use crate::app::el::el;
use crate::workspace::charts::drawn::{ChartCanvas, Frame};

#[derive(Clone, PartialEq)]
pub struct Graph {
    pub chart: Rc<Chart>,
    pub label: AttrValue,
    pub legend: Html,
}

#[derive(PartialEq, Properties)]
pub struct Props {
    pub graphs: Vec<Graph>,
    pub theme: &'static Theme,
}

/// The charts. Each one's left margin depends on its axis labels, so the chart with the narrower
/// margin is indented to keep the time axes aligned.
#[component]
pub fn Graphs(props: &Props) -> Html {
    let upper = use_state_eq(|| 0_u32);
    let lower = use_state_eq(|| 0_u32);
    let rows = props.graphs.iter().zip([&upper, &lower]);
    let widest = rows.clone().map(|(_, margin)| **margin).max().unwrap_or(0);
    let rows = rows.map(|(graph, margin)| {
        let Graph {
            chart,
            label,
            legend,
        } = graph.clone();
        let theme = props.theme;
        let setter = margin.setter();
        let on_drawn = Callback::from(move |frame: Option<Frame>| {
            if let Some(Frame { plot, zoom }) = frame {
                setter.set((plot.area().x * zoom).round() as u32);
            }
        });
        el("div")
            .set("style", format!("padding-left:{}px", widest - **margin))
            .child(html! { <ChartCanvas {chart} {theme} {label} {on_drawn} /> })
            .child(legend)
    });
    el("div").class("graphs").children(rows).into()
}
