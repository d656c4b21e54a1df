//! The line at the top: where one is, and what helps everywhere.

use faultline_page::Message;
use faultline_page::state::Modal;
use faultline_run::Panes;
use faultline_sharing::Address;
use web_sys::Element;
use yew::prelude::*;

use super::Msg;
use super::paper::Paper;
use super::playground::Playground;
use super::view::PageView;
use crate::app::dom;
use crate::app::el::{El, button_of, el};
use crate::app::icon::mark;
use crate::app::part::Part;
use crate::workspace::keys::Press;
use crate::workspace::panel::Panel;

impl PageView<'_> {
    pub(super) fn top(&self) -> Html {
        let (lesson, content) = (self.state.lesson(), self.state.content());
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
        let title = match content.is_playground() {
            true => systems(content.title(), session.system().name),
            false => title,
        };
        let press = |id, name, press| {
            button_of("plain wide-only", name)
                .id(id)
                .on_click(self.presses(press))
        };
        // Once there, it stays: who has pressed it last must not lose it.
        let (undoes, redoes) = (session.can_undo(), session.can_redo());
        let undo = (undoes || redoes)
            .then(|| press("undo", "Undo", Press::Undo).state("aria-disabled", !undoes));
        let words = button_of("plain wide-only", "In words")
            .id("words")
            .state(
                "aria-expanded",
                self.state.panels().open() == Some(Panel::Words),
            )
            .on_click(self.link.callback(|_| Message::TogglePanel(Panel::Words)));
        el("header")
            .class_if("top", !self.state.shows_tools(), "brief")
            .child(home_link())
            .child(title)
            .child(el("span").class("space"))
            .child_some(undo)
            .child_some(
                content
                    .is_playground()
                    .then(|| self.what_if_button("btn wide-only")),
            )
            .child_some(
                self.article_link()
                    .map(|link| link.class("plain").id("article").text("Article")),
            )
            .child_some(
                self.playground_link()
                    .map(|link| link.class("plain wide-only").id("playground")),
            )
            .child_some(
                content
                    .is_playground()
                    .then(|| press("share-run", "Share", Press::Share)),
            )
            .child(press("compare", "Compare", Press::Compare))
            .child(words)
            .child(glossary().class("plain wide-only").id("glossary"))
            .child(press("help", "Help", Press::Help))
            .child(self.more())
            .into()
    }

    /// Only the course's own lessons have articles.
    fn article_link(&self) -> Option<El> {
        let has_article = self.state.content().is_course_lesson();
        has_article.then(|| el("a").set("href", format!("read/{}/", self.state.lesson().slug)))
    }

    /// From a lesson to the playground of its system.
    fn playground_link(&self) -> Option<El> {
        let address = Address::lesson(&self.state.lesson().opening.system).to_string();
        (!self.state.content().is_playground())
            .then(|| el("a").set("href", address).text("Playground"))
    }

    /// What one seldom wants.
    fn more(&self) -> El {
        let link = self.link;
        let item = |id, name, press| button_of("", name).id(id).on_click(self.presses(press));
        let [theme, letters, backup] = self.device_items();
        let print = |id, name, paper| {
            button_of("", name)
                .id(id)
                .on_click(link.callback(move |_| Msg::Print(paper)))
        };
        let narrow = |item: El| el("li").class("narrow-only").child(item);
        let always = |item: El| el("li").child(item);
        let items = [
            narrow(item("more-undo", "Undo", Press::Undo)),
            narrow(item("more-compare", "Compare", Press::Compare)),
            narrow(item("more-words", "In words", Press::Words)),
            narrow(glossary()),
            narrow(item("more-help", "Help", Press::Help)),
            always(item("share", "Share, or create a story", Press::Share)),
            always(item("redo", "Redo", Press::Redo)),
            always(item("present", "Presenter mode (F)", Press::Present)),
            always(item("speaker", "Speaker view", Press::Speaker)),
            always(item("open-room", "Live room", Press::LiveRoom)),
            always(print("print", "Print a worksheet", Paper::Sheet)),
            always(print("print-key", "Print the answer key", Paper::Key)),
            always(theme),
            always(letters),
            always(backup),
            always(item("again", "Restart this lesson", Press::Again)),
            always(el("a").set("href", "#/").text("All lessons")),
        ];
        let has_votes = self
            .state
            .voting()
            .is_some_and(|voting| voting.cue(self.state).has_results);
        more_menu(
            el("ul")
                .child_some(
                    self.playground_link()
                        .map(|link| narrow(link.id("more-playground"))),
                )
                .child_some(
                    (!self.state.content().is_playground())
                        .then(|| always(self.what_if_button(""))),
                )
                .child_some(
                    has_votes.then(|| {
                        always(item("save-votes", "Download the votes", Press::SaveVotes))
                    }),
                )
                .children(items),
        )
    }

    /// The menu's items that are about this browser, and not about the run.
    pub(super) fn device_items(&self) -> [El; 3] {
        let site = self.site;
        let theme = format!("Theme: {}", site.choice.name());
        let letters = match site.letter_keys {
            true => "Letter shortcuts: on",
            false => "Letter shortcuts: off",
        };
        [
            button_of("", theme)
                .id("theme")
                .on_click(site.on_theme.reform(|_| ())),
            button_of("", letters)
                .id("letter-keys")
                .on_click(site.on_letter_keys.reform(|_| ())),
            button_of("", "Back up or restore your work")
                .id("backup")
                .on_click(
                    self.link
                        .callback(|_| Message::ShowModal(Some(Modal::Backup))),
                ),
        ]
    }

    /// Above the sentence while two runs are compared: to which of them the reader's doings go.
    pub(super) fn compare_bar(&self) -> Option<Html> {
        let (session, link) = (self.state.session(), self.link);
        if !session.is_compared() {
            return None;
        }
        let panes = 0..session.pane_count();
        let names: Vec<_> = panes.map(|pane| session.pane(pane).title.clone()).collect();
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
        let bar = el("section")
            .class("compare")
            .set("aria-label", "Comparison")
            .child(el("span").text("Apply changes to:"))
            .child(
                el("span")
                    .class("segments")
                    .set("role", "radiogroup")
                    .children(all.map(choice)),
            )
            .children((0..names.len()).map(keep));
        Some(bar.into())
    }
}

pub(super) fn home_link() -> El {
    el("a")
        .class("logo")
        .set("href", "#/")
        .set("aria-label", dom::site_name() + ", all lessons")
        .child(mark())
        .child(el("span").class("wide-only").text(dom::site_name()))
}

pub(super) fn more_menu(items: El) -> El {
    el("details")
        .class("menu")
        .id("more")
        .child(el("summary").class("plain").id("more-toggle").text("More"))
        .child(items)
}

fn glossary() -> El {
    let address = Address::Glossary(String::new()).to_string();
    el("a").set("href", address).text("Glossary")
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

fn open_menu() -> Option<Element> {
    dom::document().query_selector("#more[open]").ok().flatten()
}

pub(super) fn is_menu_open() -> bool {
    open_menu().is_some()
}

pub(super) fn close_menu() {
    if let Some(menu) = open_menu() {
        let _ = menu.remove_attribute("open");
    }
}
