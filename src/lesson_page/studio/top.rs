//! The studio's header.

use faultline_page::Message;
use faultline_page::keys::Press;
use faultline_page::panel::{Panel, Tab};
use faultline_page::state::Modal;
use faultline_page::studio::{StudioDialog, StudioMessage};

use super::screen::StudioView;
use crate::app::el::{El, button_of, el};
use crate::app::header::home_link;
use crate::lesson_page::menu;

impl StudioView<'_> {
    pub fn top(&self) -> El {
        let session = self.page.state.session();
        let library = self.studio.library();
        let title = el("div")
            .class("title")
            .id("title")
            .child(el("h1").text("Studio"))
            .child(
                el("small")
                    .class("wide-only")
                    .text(self.studio.design().title.clone()),
            )
            .child_some(
                (library.is_own() && !library.has_failed())
                    .then(|| el("small").class("wide-only").id("saved").text("Saved")),
            );
        el("header")
            .class("top studio-top")
            .child(home_link())
            .child(title)
            .child(el("span").class("space"))
            .child(
                self.opens("plain", "Designs", StudioDialog::Designs)
                    .id("designs"),
            )
            .child(
                self.press("undo", "Undo", Press::Undo)
                    .class("plain")
                    .state("aria-disabled", !session.can_undo()),
            )
            .child(
                self.press("redo", "Redo", Press::Redo)
                    .class("plain wide-only")
                    .state("aria-disabled", !session.can_redo()),
            )
            .child(
                self.press("compare", "Compare", Press::Compare)
                    .class("plain wide-only")
                    .set("title", "Compare this design with a copy"),
            )
            .child(self.page.story_button("add-to-story", "plain wide-only"))
            .child(
                self.press("share-run", "Share", Press::Share)
                    .class("plain wide-only"),
            )
            .child(self.more())
    }

    pub fn opens(&self, class: &'static str, label: &'static str, dialog: StudioDialog) -> El {
        button_of(class, label).on_click(self.sender.sends(StudioMessage::ShowDialog(Some(dialog))))
    }

    pub fn press(&self, id: &'static str, label: &'static str, press: Press) -> El {
        button_of("", label)
            .id(id)
            .on_click(self.page.presses(press))
    }

    /// An item of the menu that opens a panel.
    pub fn panel_item(&self, id: &'static str, label: &'static str, panel: Panel) -> El {
        menu::closing(self.press(id, label, Press::Panel(panel)))
    }

    fn more(&self) -> El {
        let panel = |id, label, panel| self.panel_item(id, label, panel);
        let narrow = [
            self.press("more-redo", "Redo", Press::Redo),
            self.press("more-compare", "Compare with a copy", Press::Compare),
            self.press("share", "Share", Press::Share),
            self.page.story_button("more-story", ""),
            button_of("", "Plot a sweep").id("narrow-what-if").on_click(
                self.sender
                    .with(|_| Message::ShowModal(Some(Modal::WhatIf))),
            ),
        ];
        let design = [
            self.opens("", "Edit as text", StudioDialog::Text)
                .id("edit-text"),
            self.download_button("").id("download-design"),
        ];
        let tools = [
            panel("more-faults", "More faults", Panel::Faults),
            panel("more-seed", "Random seed", Panel::Settings),
            panel("more-terminal", "Terminal", Panel::Terminal),
            panel(
                "more-inspect",
                "Metrics, messages and log",
                Panel::Inspect(Tab::Figures),
            ),
            panel("words", "In words", Panel::Words),
        ];
        let course = [
            self.press("present", "Presenter mode (F)", Press::Present),
            self.press("help", "Help", Press::Help),
        ];
        let narrow = narrow.map(|item| item.class("narrow-only"));
        let brief = self.brief_link("Try a guided design brief");
        menu::more(
            self.page.site,
            [
                menu::group("This design", narrow.into_iter().chain(design)),
                menu::group("Tools", tools),
                menu::group("The course", course.into_iter().chain(brief)),
                self.page.browser_group(),
            ],
        )
    }
}
