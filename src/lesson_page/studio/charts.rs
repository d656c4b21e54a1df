//! Charts of throughput, latency and anomalies over time. Behind each are the results of the other
//! pane's design or, if there is none, of the design before the last edit.

use std::rc::Rc;

use faultline_studio::picture::{self, Trend};
use yew::prelude::*;

use super::screen::StudioView;
use crate::app::el::{El, el};
use crate::workspace::charts::drawn::ChartCanvas;

impl StudioView<'_> {
    pub fn charts(&self) -> El {
        let session = self.page.state.session();
        let theme = self.page.site.theme;
        let previous = self.studio.reference(session).map(Trend::of);
        let charts = picture::charts(session.lab(self.studio.pane()), previous.as_ref());
        el("section")
            .id("trends")
            .set("aria-label", "Charts")
            .set("tabindex", "0")
            .children(
                charts
                    .into_iter()
                    .map(Rc::new)
                    .map(|chart| html! { <ChartCanvas {chart} {theme} /> }),
            )
    }
}
