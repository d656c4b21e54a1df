//! The line at the top: where one is, and what helps everywhere.

use faultline_course::{Address, Panes, Session};
use yew::prelude::*;

use super::paper::Paper;
use super::playground::Playground;
use super::{LessonPage, Msg, Over};
use crate::app::dom;
use crate::app::el::{El, button_of, el};
use crate::app::icon::mark;
use crate::app::part::Part;
use crate::workspace::door::Door;
use crate::workspace::keys::Press;
use crate::workspace::player::Player;

impl LessonPage {
    pub(super) fn top(&self, ctx: &Context<Self>, player: &Player) -> Html {
        let link = ctx.link();
        let lesson = self.lesson.0;
        let home = el("a")
            .class("logo")
            .set("href", "#/")
            .set("aria-label", dom::site_name() + ", all lessons")
            .child(mark())
            .child(el("span").class("wide-only").text(dom::site_name()));
        let title = match self.article_link() {
            Some(link) => link.set("title", "Read this lesson as an article"),
            None => el("div"),
        };
        let title = title
            .class("title")
            .id("title")
            .child(el("h1").text(self.title()))
            .child(
                el("small")
                    .class("wide-only")
                    .text(lesson.subtitle.as_str()),
            );
        let title = match self.is_playground() {
            true => systems(self.title(), player.read(Session::system).name),
            false => title,
        };
        let press = |id, name, press| {
            button_of("plain wide-only", name)
                .id(id)
                .on_click(link.callback(move |_| Msg::Press(press)))
        };
        // Once there, it stays: who has pressed it last must not lose it.
        let [undoes, redoes] = player.read(|session| [session.can_undo(), session.can_redo()]);
        let undo = (undoes || redoes)
            .then(|| press("undo", "Undo", Press::Undo).state("aria-disabled", !undoes));
        let words = button_of("plain wide-only", "In words")
            .id("words")
            .state("aria-expanded", self.door == Some(Door::Words))
            .on_click(link.callback(|_| Msg::Door(Door::Words)));
        el("header")
            .class("top")
            .child(home)
            .child(title)
            .child(el("span").class("space"))
            .child_some(undo)
            .child_some(self.is_playground().then(|| what_if(ctx, "btn wide-only")))
            .child_some(
                self.article_link()
                    .map(|link| link.class("plain").id("article").text("Article")),
            )
            .child_some(
                self.playground_link()
                    .map(|link| link.class("plain wide-only").id("playground")),
            )
            .child_some(
                self.is_playground()
                    .then(|| press("share-run", "Share", Press::Share)),
            )
            .child(press("compare", "Compare", Press::Compare))
            .child(words)
            .child(glossary().class("plain wide-only").id("glossary"))
            .child(press("help", "Help", Press::Help))
            .child(self.more(ctx))
            .into()
    }

    /// Only the course's own lessons have articles.
    fn article_link(&self) -> Option<El> {
        let has_article = self.lesson.is_in_course() && !self.is_story();
        has_article.then(|| el("a").set("href", format!("read/{}/", self.lesson.0.slug)))
    }

    /// From a lesson to the playground of its system.
    fn playground_link(&self) -> Option<El> {
        let address = Address::lesson(&self.lesson.0.opening.system).to_string();
        (!self.is_playground()).then(|| el("a").set("href", address).text("Playground"))
    }

    /// What one seldom wants.
    fn more(&self, ctx: &Context<Self>) -> El {
        let link = ctx.link();
        let item = |id, name, press| {
            button_of("", name)
                .id(id)
                .on_click(link.callback(move |_| Msg::Press(press)))
        };
        let site = &ctx.props().site;
        let theme = format!("Theme: {}", site.choice.name());
        let letters = match site.letter_keys {
            true => "Letter shortcuts: on",
            false => "Letter shortcuts: off",
        };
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
            always(print("print", "Print a worksheet", Paper::Sheet)),
            always(print("print-key", "Print the answer key", Paper::Key)),
            always(
                button_of("", theme)
                    .id("theme")
                    .on_click(site.on_theme.reform(|_| ())),
            ),
            always(
                button_of("", letters)
                    .id("letter-keys")
                    .on_click(site.on_letter_keys.reform(|_| ())),
            ),
            always(
                button_of("", "Back up or restore your work")
                    .id("backup")
                    .on_click(link.callback(|_| Msg::Over(Some(Over::Backup)))),
            ),
            always(item("again", "Restart this lesson", Press::Again)),
            always(el("a").set("href", "#/").text("All lessons")),
        ];
        el("details")
            .class("menu")
            .id("more")
            .child(el("summary").class("plain").id("more-toggle").text("More"))
            .child(
                el("ul")
                    .child_some(self.playground_link().map(narrow))
                    .child_some((!self.is_playground()).then(|| always(what_if(ctx, ""))))
                    .children(items),
            )
    }

    /// Above the sentence while two runs are compared: to which of them the reader's doings go.
    pub(super) fn compare_bar(&self, ctx: &Context<Self>, player: &Player) -> Option<Html> {
        let names = player.read(|session| {
            let panes = 0..session.pane_count();
            let names = panes.map(|pane| session.pane(pane).title.clone());
            session.is_compared().then(|| names.collect::<Vec<_>>())
        })?;
        let link = ctx.link();
        let choices = names.iter().enumerate();
        let choices = choices.map(|(pane, name)| (Panes::Only(pane), name.as_str()));
        let choice = |(panes, name): (Panes, &str)| {
            let input = el("input")
                .set("type", "radio")
                .set("name", "compare-to")
                .checked(panes == self.to)
                .on_change(link.callback(move |_| Msg::To(panes)));
            let name = el("span").text(name.to_owned());
            el("label").class("segment").child(input).child(name)
        };
        let all = std::iter::once((Panes::All, "Both")).chain(choices);
        let keep = |pane: usize| {
            button_of("btn", format!("Keep \u{201c}{}\u{201d}", names[pane]))
                .id(["keep-a", "keep-b"][pane.min(1)])
                .on_click(link.callback(move |_| Msg::Press(Press::Keep(pane))))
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

pub(super) fn what_if(ctx: &Context<LessonPage>, class: &'static str) -> El {
    button_of(class, "What if?")
        .id("what-if")
        .set("title", "Plot any metric against any parameter")
        .on_click(ctx.link().callback(|_| Msg::Over(Some(Over::WhatIf))))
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

/// Closes the menu; whether it was open.
pub(super) fn close_menu() -> bool {
    let menu = dom::document().query_selector("#more[open]").ok().flatten();
    menu.is_some_and(|menu| menu.remove_attribute("open").is_ok())
}
