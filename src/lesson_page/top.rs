//! The top bar: the reader's position in the course, and the global controls.

use faultline_page::Message;
use faultline_page::keys::Press;
use faultline_page::state::Modal;
use faultline_run::Panes;
use faultline_session::sharing::Address;
use yew::prelude::*;

use super::paper::Paper;
use super::playground::Playground;
use super::view::PageView;
use super::{Msg, menu};
use crate::app::dom;
use crate::app::el::{El, button_of, el};
use crate::app::header::{home_link, offline_button};
use crate::app::part::Part;
use crate::hash_page;

impl PageView<'_> {
    pub(super) fn top(&self) -> Html {
        let lesson = self.state.lesson();
        let content = self.state.content();
        let session = self.state.session();
        let title = match self.article_link() {
            Some(link) => link.set("title", "Read this lesson as an article"),
            None => el("div"),
        };
        let title = title
            .class("title")
            .id("title")
            .child(el("h1").text(content.title()))
            .child(
                el("small")
                    .class("wide-only")
                    .text(lesson.subtitle.as_str()),
            );
        let title = if content.is_playground() {
            systems(content.title(), session.system().name)
        } else {
            title
        };
        let press = |id, name, press| {
            button_of("plain wide-only", name)
                .id(id)
                .on_click(self.presses(press))
        };
        // Keep Undo visible while there is something to redo, so that it does not vanish under the
        // pointer when the last change is undone.
        let can_undo = session.can_undo();
        let can_redo = session.can_redo();
        let undo = (can_undo || can_redo)
            .then(|| press("undo", "Undo", Press::Undo).state("aria-disabled", !can_undo));
        el("header")
            .class_if("top", !self.state.shows_tools(), "brief")
            .child(home_link())
            .child(title)
            .child_some(self.copy_label())
            .child(el("span").class("space"))
            .child_some(undo)
            .child_some(
                content
                    .is_playground()
                    .then(|| self.what_if_button("plain wide-only")),
            )
            .child_some((session.system().name == hash_page::SYSTEM).then(hash_page::header_link))
            .child_some(
                self.article_link()
                    .map(|link| link.class("plain").id("article").text("Article")),
            )
            .child_some(
                (!content.is_story()).then(|| self.story_button("add-to-story", "plain wide-only")),
            )
            .child(press("compare", "Compare", Press::Compare))
            .child(press("share-run", "Share", Press::Share))
            .child(self.more())
            .into()
    }

    /// The link to the lesson's article. Only the course's own lessons have one.
    fn article_link(&self) -> Option<El> {
        let content = self.state.content();
        let has_article = content.is_course_lesson() && content.copy().is_none();
        has_article.then(|| el("a").set("href", format!("read/{}/", self.state.lesson().slug)))
    }

    /// A label on an edited copy or, on an original, a link to this browser's copy of it.
    pub(super) fn copy_label(&self) -> Option<El> {
        if self.state.content().copy().is_some() {
            return Some(
                el("span")
                    .class("copy-label")
                    .id("copy-label")
                    .text("Edited copy"),
            );
        }
        let has_copy = self.component.has_copy && self.state.content().is_course_lesson();
        has_copy.then(|| {
            let address = crate::editor::address_for(self.state);
            el("a")
                .class("copy-label")
                .set("href", address)
                .text("Open your copy")
        })
    }

    fn original_link(&self) -> Option<El> {
        let address = Address::lesson(&self.state.lesson().slug).to_string();
        let link = |_| el("a").set("href", address).text("The original lesson");
        self.state.content().copy().map(link)
    }

    fn editor_link(&self) -> Option<El> {
        let content = self.state.content();
        let text = if content.is_story() {
            "Edit this story"
        } else {
            "Edit a copy"
        };
        let address = crate::editor::address_for(self.state);
        let link = el("a").id("edit-copy").set("href", address).text(text);
        (!content.is_playground()).then_some(link)
    }

    /// The link from a lesson to the playground of its system.
    fn playground_link(&self) -> Option<El> {
        let address = Address::lesson(&self.state.lesson().opening.system).to_string();
        (!self.state.content().is_playground())
            .then(|| el("a").set("href", address).text("Playground"))
    }

    /// The menu of rarely used actions.
    fn more(&self) -> El {
        let link = self.link;
        let item = |id, name, press| button_of("", name).id(id).on_click(self.presses(press));
        let print = |id, name, paper| {
            button_of("", name)
                .id(id)
                .on_click(link.callback(move |_| Msg::Print(paper)))
        };
        let is_lesson = !self.state.content().is_playground();
        let run = [
            item("more-undo", "Undo", Press::Undo).class("narrow-only"),
            item("redo", "Redo", Press::Redo),
            menu::closing(item("more-compare", "Compare", Press::Compare)).class("narrow-only"),
            menu::closing(item("more-words", "In words", Press::Words)),
            item("share", "Share", Press::Share),
        ];
        let what_if = is_lesson.then(|| self.what_if_button(""));
        let playground = self
            .playground_link()
            .map(|link| link.id("more-playground"));
        let restart = if is_lesson {
            "Restart this lesson"
        } else {
            "Start again"
        };
        let course = [
            item("again", restart, Press::Again),
            menu::glossary().id("glossary"),
            item("more-help", "Help", Press::Help),
        ];
        let teaching = [
            item("present", "Presenter mode (F)", Press::Present),
            item("speaker", "Speaker view", Press::Speaker),
            item("open-room", "Live room", Press::LiveRoom),
            self.story_button("more-story", ""),
        ];
        let paper = [
            print("print", "Print a worksheet", Paper::Worksheet),
            print("print-key", "Print the answer key", Paper::Key),
        ];
        menu::more(
            self.site,
            [
                menu::group("This run", run.into_iter().chain(what_if)),
                menu::group(
                    "The course",
                    self.original_link()
                        .into_iter()
                        .chain(playground)
                        .chain(course),
                ),
                menu::group(
                    "Teaching",
                    teaching.into_iter().chain(self.editor_link()).chain(paper),
                ),
                self.browser_group(),
            ],
        )
    }

    /// The menu's items that are about this browser, and not about the run.
    pub(super) fn browser_group(&self) -> El {
        let site = self.site;
        let letters = if site.letter_keys {
            "Letter shortcuts: on"
        } else {
            "Letter shortcuts: off"
        };
        let items = [
            menu::theme(site),
            button_of("", letters)
                .id("letter-keys")
                .on_click(site.on_letter_keys.reform(|_| ())),
            button_of("", "Back up or restore your work")
                .id("backup")
                .on_click(
                    self.link
                        .callback(|_| Message::ShowModal(Some(Modal::Backup))),
                ),
            offline_button("more-offline"),
        ];
        let voting = self.state.voting();
        let has_votes = voting.is_some_and(|voting| voting.cue(self.state).has_results);
        let item = |id, name, press| button_of("", name).id(id).on_click(self.presses(press));
        let votes = [
            item("save-votes", "Download the votes", Press::SaveVotes),
            item(
                "discard-votes",
                "Discard the votes\u{2026}",
                Press::DiscardVotes,
            ),
        ];
        let votes = votes.into_iter().filter(|_| has_votes);
        // static/page/start.js loads the dialog.
        let labs = site.has_kept_labs.then(|| {
            button_of("", "Figures from labs\u{2026}")
                .id("more-labs")
                .on_click(Callback::from(|_| dom::announce("labs-dialog")))
        });
        menu::group("This browser", items.into_iter().chain(votes).chain(labs))
    }

    /// The bar above the sentence, while two runs are compared, that chooses which of them the
    /// reader's commands go to.
    pub(super) fn compare_bar(&self) -> Option<Html> {
        let session = self.state.session();
        let link = self.link;
        let bar = el("section")
            .class("compare")
            .set("aria-label", "Comparison");
        let notice = self.comparison_notice();
        if !session.is_compared() {
            return notice.map(|notice| bar.child(notice).into());
        }
        let names = faultline_session::names::titles(session);
        let choices = names.iter().enumerate();
        let choices = choices.map(|(pane, name)| (Panes::Only(pane), name.as_str()));
        let choice = |(panes, name): (Panes, &str)| {
            let input = el("input")
                .set("type", "radio")
                .set("name", "compare-to")
                .checked(panes == self.state.selection().chosen_target())
                .on_change(link.callback(move |_| Message::SetTargetPanes(panes)));
            let name = el("span").text(name.to_owned());
            el("label").class("segment").child(input).child(name)
        };
        let all = std::iter::once((Panes::All, "Both")).chain(choices);
        let keep = |pane: usize| {
            button_of("btn", format!("Keep \u{201c}{}\u{201d}", names[pane]))
                .id(["keep-a", "keep-b"][pane.min(1)])
                .on_click(self.presses(Press::Keep(pane)))
        };
        let bar = bar
            .child(el("span").text("Apply changes to:"))
            .child(
                el("span")
                    .class("segments")
                    .set("role", "radiogroup")
                    .children(all.map(choice)),
            )
            .children((0..names.len()).map(keep))
            .child_some(notice);
        Some(bar.into())
    }

    fn comparison_notice(&self) -> Option<El> {
        let text = self.state.comparison_notice()?;
        let has_hashes = self.state.session().system().name == hash_page::SYSTEM;
        let link = has_hashes.then(|| {
            el("a")
                .set("href", "#/hash")
                .text("Compare two hashes in the hash playground.")
        });
        let text = el("span").text(format!("{text} "));
        Some(el("p").child(text).child_some(link))
    }
}

/// The playground's title, which is the choice of its system.
fn systems(title: String, current: &'static str) -> El {
    let content = Callback::from(move |parts: &'static Playground| (parts.systems)(current));
    el("div")
        .class("title")
        .child(el("h1").class("said").text(title))
        .child(
            el("span")
                .class("wide-only")
                .set("aria-hidden", "true")
                .text("Playground"),
        )
        .child(html! { <Part<Playground> {content} /> })
}
