//! The switch between the stage's views, and between the runs whose cluster it can show.

use faultline_page::Message;
use faultline_page::playback::HasPlayback as _;
use faultline_page::state::ViewChoice;
use faultline_session::names::title;
use faultline_view::arrangement::Shown;

use super::view::PageView;
use crate::app::el::{El, button_of, el};

impl PageView<'_> {
    pub(super) fn view_switch(&self) -> El {
        let stage = self.state.stage_view();
        let playback = self.state.playback();
        let session = playback.session();
        let shown = stage.shown(playback);
        let button = |id: String, text: String, choice: ViewChoice, is_on: bool| {
            button_of("", text)
                .id(id)
                .state("aria-pressed", is_on)
                .on_click(self.link.callback(move |_| Message::ChooseView(choice)))
        };
        let views = [
            (Shown::Mechanism, "Cluster"),
            (Shown::Result, "Results"),
            (Shown::Both, "Both"),
        ];
        let views = views.into_iter().take(2 + usize::from(stage.offers_both()));
        let views = views.map(|(view, text)| {
            let id = format!("show-{}", name(view));
            button(id, text.to_owned(), ViewChoice::Show(view), view == shown)
        });
        let panes = (0..session.pane_count()).map(|pane| {
            let text = title(session, pane);
            let is_on = pane == stage.followed(session);
            button(
                format!("follow-{pane}"),
                text.to_string(),
                ViewChoice::Follow(pane),
                is_on,
            )
        });
        let group = |class, label| {
            el("div")
                .class(class)
                .set("role", "group")
                .set("aria-label", label)
        };
        let has_panes = session.pane_count() > 1 && shown != Shown::Result;
        el("div")
            .class("view-switch")
            .child_some(has_panes.then(|| group("runs", "Run to show").children(panes)))
            .child_some(
                playback
                    .view(0)
                    .has_results()
                    .then(|| group("views", "Stage view").children(views)),
            )
    }
}

/// How the style sheet names a view.
pub fn name(shown: Shown) -> &'static str {
    match shown {
        Shown::Both => "both",
        Shown::Mechanism => "mechanism",
        Shown::Result => "result",
    }
}
