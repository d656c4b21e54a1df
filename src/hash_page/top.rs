//! The playground's header, and the keys that work anywhere on it.

use faultline_session::sharing::Address;
use gloo_events::EventListener;
use wasm_bindgen::JsCast;
use yew::html::Scope;
use yew::prelude::*;

use super::program::Edit;
use super::screen::{Modal, Msg, Screen};
use super::{SYSTEM, TITLE};
use crate::app::el::{El, button_of, el};
use crate::app::header::home_link;
use crate::app::{Site, dom};
use crate::content::course;
use crate::lesson_page::menu;

impl Screen {
    pub(super) fn top(&self, site: &Site) -> El {
        let item = |id, name, message: fn() -> Msg| {
            menu::closing(
                button_of("", name)
                    .id(id)
                    .on_click(self.link.callback(move |_| message())),
            )
        };
        let program = [
            item("code-history", "Version history", || {
                Msg::Open(Some(Modal::History))
            }),
            item("hash-open", "Open a Python file", || {
                Msg::Edit(Edit::ChooseFile)
            }),
            item("hash-download", "Download it", || Msg::Edit(Edit::Download)),
        ];
        let lessons = || {
            course()
                .lessons
                .iter()
                .filter(|lesson| lesson.opening.system == SYSTEM)
        };
        let link_to = |slug: &str| el("a").set("href", Address::lesson(slug).to_string());
        let related = lessons().map(|lesson| link_to(&lesson.slug).text(lesson.title.as_str()));
        let present = if site.is_presenting {
            "Leave presenter mode (F)"
        } else {
            "Presenter mode (F)"
        };
        let browser = [
            item("present", present, || Msg::Present(false)),
            menu::theme(site),
            item("backup", "Back up or restore your work", || {
                Msg::Open(Some(Modal::Backup))
            }),
        ];
        let story = |id, class| {
            button_of(class, crate::lesson_page::story::ADD)
                .id(id)
                .on_click(self.link.callback(|_| Msg::Open(Some(Modal::Story))))
        };
        let narrow_story = menu::closing(story("more-story", "narrow-only"));
        let share = button_of("plain", "Share")
            .id("share-run")
            .on_click(self.link.callback(|_| Msg::Open(Some(Modal::Share))));
        el("header")
            .class("top")
            .child(home_link())
            .child(el("div").class("title").child(el("h1").text(TITLE)))
            .child(el("span").class("space"))
            .child_some(lessons().next_back().map(|lesson| {
                link_to(&lesson.slug)
                    .class("plain wide-only")
                    .text("Lesson")
            }))
            .child(story("add-to-story", "plain wide-only"))
            .child(share)
            .child(menu::more(
                site,
                [
                    menu::group("Your program", program.into_iter().chain([narrow_story])),
                    menu::group("The course", related.chain([menu::glossary()])),
                    menu::group("This browser", browser),
                ],
            ))
    }
}

pub fn listen_for_keys(link: Scope<Screen>) -> EventListener {
    EventListener::new(&dom::document(), "keydown", move |event| {
        let exists = |selector| matches!(dom::document().query_selector(selector), Ok(Some(_)));
        let Some(event) = event
            .dyn_ref::<KeyboardEvent>()
            .filter(|_| !exists("dialog[open]"))
        else {
            return;
        };
        let has_modifier = event.ctrl_key() || event.meta_key() || event.alt_key();
        match event.key().as_str() {
            "Enter" if has_modifier => link.send_message(Msg::Run),
            "Escape" => link.send_message(Msg::Escape),
            "f" | "F" if !has_modifier && !exists(":is(input, select, textarea):focus") => {
                link.send_message(Msg::Present(true))
            }
            _ => {}
        }
    })
}

pub fn toggle_presenting(site: &Site) {
    if !site.is_presenting {
        dom::enter_full_screen();
    }
    site.on_present.emit(!site.is_presenting);
}

pub fn escape(site: &Site) {
    if menu::is_open() {
        menu::close();
    } else {
        site.on_present.emit(false);
    }
}
