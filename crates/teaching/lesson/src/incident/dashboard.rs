//! The definitions of an incident's charts.

use std::ops::Range;

use faultline_view::Tone;
use serde::{Deserialize, Serialize};

use crate::goals::expr::Expr;
use crate::incident::Incident;

/// How many charts are shown together.
const CHARTS_PER_TAB: usize = 2;

/// A chart's definition: one entry of `charts` in `incident.toml`.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Panel {
    /// The name of a new dashboard that begins here; none to join the last one if it has room.
    pub tab: Option<String>,
    /// The chart's heading, which also names a dashboard that it begins without a `tab`.
    pub title: String,
    /// The unit of its values, such as `%`; may be empty.
    pub unit: String,
    /// The chart's `lines`.
    pub series: Vec<Series>,
}

/// A line of a chart.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Series {
    /// Its name in the legend.
    pub label: String,
    /// The quantity to plot, which is evaluated at each sample.
    pub value: Expr,
    /// Its colour.
    pub tone: Tone,
    /// The way in which its samples are drawn.
    pub style: Style,
}

/// The way in which a line of a chart is drawn.
#[derive(Clone, Copy, Debug, Default, Deserialize, PartialEq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Style {
    /// A plain line through the samples.
    #[default]
    Line,
    /// A line with the area beneath it filled.
    Area,
    /// A line that stays level from each sample to the next.
    Steps,
    /// Dashed steps, for a threshold such as a capacity.
    Limit,
}

impl Incident {
    /// Each dashboard's name, and the indices of its charts.
    pub fn dashboards(&self) -> Vec<(&str, Range<usize>)> {
        let mut tabs: Vec<(&str, Range<usize>)> = Vec::new();
        for (index, chart) in self.charts.iter().enumerate() {
            match tabs.last_mut() {
                Some((_, charts)) if chart.tab.is_none() && charts.len() < CHARTS_PER_TAB => {
                    charts.end += 1
                }
                _ => tabs.push((chart.tab.as_ref().unwrap_or(&chart.title), index..index + 1)),
            }
        }
        tabs
    }
}
