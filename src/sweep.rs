//! *Plot a sweep*, and a lesson step's chart. Everything below this module loads on demand.

mod figure;
mod panel;
mod pool;
mod step;
mod what_if;
pub mod worker;

use std::cell::RefCell;
use std::rc::Rc;

use futures_util::future::join;
use yew::prelude::*;

use crate::app::handover::Handover;
use crate::app::part::Lazy;
use crate::content::{LoadFailed, load_style};
use crate::lazy::lazy;
use crate::lesson_page::remote::StateReader;
use crate::workspace::intent::Workspace;

/// Draws a chart in SVG. It is a closure so that the drawing code stays in the lazily loaded module
/// that creates it.
type DrawChart = Box<dyn Fn() -> String>;

/// The sweep's chart that is on the stage, if any. The lesson's page owns this, the chart's
/// component fills it in, and *Share* and the speaker view read it.
#[derive(Clone, Default)]
pub struct StagedChart(Rc<RefCell<Option<DrawChart>>>);

impl StagedChart {
    fn set(&self, draw: Option<DrawChart>) {
        *self.0.borrow_mut() = draw;
    }

    /// Whether a chart is on the stage.
    pub fn is_present(&self) -> bool {
        self.0.borrow().is_some()
    }

    /// The chart in SVG.
    pub fn svg(&self) -> Option<String> {
        self.0.borrow().as_ref().map(|draw| draw())
    }

    /// The chart in HTML, for the speaker view; empty until it has loaded.
    pub fn html(&self) -> String {
        self.svg()
            .map(|svg| format!("<figure class=drawing>{svg}</figure>"))
            .unwrap_or_default()
    }
}

impl PartialEq for StagedChart {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// Renders a step's chart. The callback opens *Plot a sweep*, if that is offered.
type RenderStep = fn(&Workspace, Rc<Handover>, StagedChart, Option<Callback<()>>) -> Html;

/// The entry points.
pub struct Sweeps {
    /// The chart of the current step.
    pub step: RenderStep,
    /// The contents of *Plot a sweep*, and whether it starts from the current step's chart.
    pub what_if: fn(&Workspace, StateReader, Rc<Handover>, bool) -> Html,
}

lazy! { sweeps:
    fn load() -> Result<&'static Sweeps, LoadFailed> {
        Ok(&Sweeps {
            step: step::content,
            what_if: what_if::content,
        })
    }
}

impl Lazy for Sweeps {
    async fn load() -> Result<&'static Self, LoadFailed> {
        crate::content::hashes::stop_deferring().await?;
        let (sweeps, style) = join(load(), load_style("sweep/style.css")).await;
        style.and(sweeps)
    }
}
