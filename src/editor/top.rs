//! The editor's header, its notices and the switch between its columns.

use faultline_saved_work::edits::Editor;
use yew::html::Scope;
use yew::{Callback, KeyboardEvent};

use super::address_of;
use super::draft::date_of;
use super::screen::{Column, Dialog, Msg, Open, Screen};
use crate::app::Site;
use crate::app::el::{El, button, button_of, el};
use crate::app::header::home_link;
use crate::app::icon::Icon;
use crate::lesson_page::menu;

const UNSAVED: &str = "Your changes cannot be saved, because this browser's storage is full or \
    disabled. Download them before you close the page.";

impl Open {
    pub(super) fn top(&self, site: &Site, link: &Scope<Screen>) -> El {
        let action = |id: &'static str, text: &'static str, msg: fn() -> Msg| {
            button_of("plain", text)
                .id(id)
                .on_click(link.callback(move |_| msg()))
        };
        let (can_undo, can_redo) = self.editor().history();
        let redo = || action("edit-redo", "Redo", || Msg::edit(Editor::redo));
        let title = el("div")
            .class("title")
            .child(el("h1").text(self.editor().edited().lesson.title.clone()))
            .child(el("small").id("edit-standing").text(self.save_status()));
        let from_step = self.editor().resumed_step().map(|(number, _)| {
            el("span")
                .class("from-step")
                .text(format!("\u{a0}from step {number}"))
        });
        let actions = el("div")
            .class("actions")
            .child_some(can_redo.then(redo))
            .child(
                action("edit-undo", "Undo", || Msg::edit(Editor::undo))
                    .state("aria-disabled", !can_undo),
            )
            .child(action("edit-copies", "Copies", || {
                Msg::Show(Some(Dialog::Copies))
            }))
            .child(action("edit-share", "Share", || {
                Msg::Show(Some(Dialog::Share))
            }))
            .child(action("edit-download", "Download", || Msg::Download))
            .child(
                action("edit-present", "Present", || Msg::Present)
                    .class("black")
                    .child_some(from_step),
            );
        let escape = Callback::from(|event: KeyboardEvent| {
            if event.key() == "Escape" {
                menu::close();
            }
        });
        let browser = menu::group("This browser", [menu::theme(site)]);
        el("header")
            .class("top")
            .child(home_link())
            .child(title)
            .child(actions)
            .child(menu::more(site, [browser]).on_key_down(escape))
    }

    fn save_status(&self) -> String {
        let kind = if self.editor().edits().story.is_some() {
            "story"
        } else {
            "copy"
        };
        match &self.draft.saved {
            _ if self.draft.is_unsaved => format!("your {kind}, not saved"),
            Some(saved) if saved.is_downloaded => format!("your {kind}, saved and downloaded"),
            Some(_) => format!("your {kind}, saved only in this browser"),
            None => format!("your {kind}, which is saved as you type"),
        }
    }

    pub(super) fn notices(&self, link: &Scope<Screen>) -> El {
        let notice = self.draft.notice.as_ref().map(|text| {
            let dismiss = button("edit-dismiss", Icon::Cross, "Dismiss")
                .class("btn icon")
                .on_click(link.callback(|_| Msg::Dismiss));
            el("div")
                .class("notice")
                .child(el("p").text(text.clone()))
                .child(dismiss)
        });
        let line = |text: String| el("div").class("notice").child(el("p").text(text));
        let status = (!self.status.is_empty())
            .then(|| line(self.status.clone()).class("said-last").id("edit-said"));
        el("div")
            .set("role", "status")
            .child_some(self.draft.is_unsaved.then(|| line(UNSAVED.to_owned())))
            .child_some(notice)
            .child_some(self.rival(link))
            .child_some(status)
    }

    fn rival(&self, link: &Scope<Screen>) -> Option<El> {
        let rival = self.draft.rival.as_ref()?;
        let address = address_of(&self.editor().edits().lesson);
        let other = el("a")
            .class("btn")
            .id("open-rival")
            .set("href", format!("{address}={}", rival.saved.id))
            .text("Open that one");
        let prefer = button_of("btn", "Use this one")
            .id("prefer")
            .on_click(link.callback(|_| Msg::Prefer));
        let dismiss = button("dismiss-rival", Icon::Cross, "Dismiss")
            .class("btn icon")
            .on_click(link.callback(|_| Msg::DismissRival));
        let text = el("p").text(rival.words(&date_of(&rival.saved)));
        Some(
            el("div")
                .class("notice")
                .id("rival")
                .children([text, other, prefer, dismiss]),
        )
    }

    /// The switch between columns in a narrow window, which shows one at a time.
    pub(super) fn column_switch(&self, link: &Scope<Screen>) -> El {
        let columns = [
            (Column::List, "Steps"),
            (Column::Form, "Edit"),
            (Column::Preview, "Preview"),
        ];
        let choice = |(column, name)| {
            button_of("", name)
                .state("aria-pressed", column == self.column)
                .on_click(link.callback(move |_| Msg::Column(column)))
        };
        el("div")
            .class("switch columns")
            .children(columns.map(choice))
    }
}
