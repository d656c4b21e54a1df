//! The studio's parts of the page, and its sentence.

use faultline_page::studio::test::Test;
use faultline_page::studio::{Studio, StudioDialog, StudioMessage};
use faultline_studio::follow::Subject;
use yew::prelude::*;

use super::search::Search;
use super::sender::Sender;
use super::undo_keys::UndoKeys;
use crate::app::dialog::Dialog;
use crate::app::el::{El, button_of, el};
use crate::lesson_page::view::{PageView, Screen};
use crate::workspace::marks;

/// One drawing of the studio.
pub struct StudioView<'a> {
    pub page: &'a PageView<'a>,
    pub studio: &'a Studio,
    pub sender: Sender,
}

impl StudioView<'_> {
    pub fn screen(&self) -> Screen {
        let marks =
            marks::any(self.page.state.session()).then(|| marks::content(&self.page.workspace));
        let charts = self
            .studio
            .shows_charts()
            .then(|| Html::from(self.charts()));
        Screen {
            class: "lesson playground studio",
            top: Some(self.top().into()),
            heading: html! { <UndoKeys sender={self.sender.clone()} /> },
            stage: Some(self.board().into()),
            card: self.side().into(),
            sentence: html! { <>{ charts.unwrap_or_default() }{ self.sentence() }{ self.dialog() }</> },
            menu: Html::default(),
            strip: Some((marks.unwrap_or_default(), self.tools().into())),
        }
    }

    fn sentence(&self) -> El {
        let (studio, explanation) = (self.studio, self.studio.explanation());
        let [before, marked, after] = explanation.pieces().map(str::to_owned);
        let say = el("p")
            .class("say")
            .id("say")
            .child(el("span").text(before))
            .child_some((!marked.is_empty()).then(|| el("mark").text(marked)))
            .child(el("span").text(after));
        let verdict = studio.test().map(|test| {
            let class = match test {
                Test::Searching(_) => "feedback",
                Test::Over {
                    is_broken: true, ..
                } => "feedback wrong",
                Test::Over { .. } => "feedback right",
            };
            el("p")
                .class(class)
                .id("test-verdict")
                .child(el("b").class("verdict").text(test.words()))
        });
        let remark = studio.remark().map(|words| {
            el("p")
                .class("feedback")
                .id("remark")
                .set("role", "status")
                .text(words.to_owned())
        });
        let unsaved = studio.library().has_failed().then(|| {
            el("p")
                .class("fault")
                .id("unsaved")
                .set("role", "alert")
                .text("This design is not saved, because the browser\u{2019}s storage is full or disabled.")
                .child(self.download_button("why"))
        });
        let words = el("div")
            .class("studio-words")
            .set("tabindex", "0")
            .child_some(self.page.refusal().filter(|_| studio.dialog().is_none()))
            .child_some(unsaved)
            .child_some(remark)
            .child_some(verdict)
            .child(say)
            .child_some(self.phone_hint());
        el("section")
            .class("studio-sentence")
            .set("aria-label", "What is happening")
            .child(words)
            .child_some(
                self.continue_button("btn resume")
                    .filter(|_| self.is_untouched()),
            )
            .child(self.actions())
    }

    fn is_untouched(&self) -> bool {
        self.studio.last_selected().is_none() && !self.page.state.session().can_undo()
    }

    /// A phone has no room for *Things to try*.
    fn phone_hint(&self) -> Option<El> {
        self.is_untouched().then(|| {
            el("p")
                .class("muted narrow-only")
                .text("Tap a part to change it or to crash it.")
        })
    }

    fn actions(&self) -> El {
        let explanation = self.studio.explanation();
        let (label, subject) = match explanation.follow {
            Some(subject) => (explanation.follow_label, subject),
            None => ("Follow a request", Subject::TYPICAL),
        };
        let follow = button_of("btn", label)
            .id("follow-request")
            .on_click(self.sender.sends(StudioMessage::Follow(subject)));
        let is_searching = matches!(self.studio.test(), Some(Test::Searching(_)));
        let test = button_of(
            "black",
            if is_searching {
                "Stop the test"
            } else {
                "Test my design"
            },
        )
        .id("test-design")
        .on_click(self.sender.sends(StudioMessage::Test));
        let search = is_searching.then(|| {
            let player = self.page.workspace.player.clone();
            html! { <Search {player} pane={self.studio.pane()} sender={self.sender.clone()} /> }
        });
        el("div")
            .class("studio-actions")
            .child(follow)
            .child(test)
            .child_some(search)
    }

    fn tools(&self) -> El {
        let charts = button_of("btn", "Charts")
            .id("show-charts")
            .state("aria-expanded", self.studio.shows_charts())
            .on_click(self.sender.sends(StudioMessage::ToggleCharts));
        el("div")
            .class("studio-tools")
            .child(charts)
            .child(self.page.what_if_button("btn wide-only"))
    }

    fn dialog(&self) -> Html {
        let (id, title, content) = match self.studio.dialog() {
            Some(StudioDialog::Designs) => ("designs-dialog", "Designs", self.designs()),
            Some(StudioDialog::Text) => ("text-dialog", "Edit as text", self.text_editor()),
            None => return Html::default(),
        };
        let content = Html::from(el("div").child_some(self.page.refusal()).child(content));
        let on_close: Callback<()> = self.sender.sends(StudioMessage::ShowDialog(None));
        html! { <Dialog key={id} {id} {title} {content} {on_close} /> }
    }
}
