//! The list of a lesson's steps, challenges and questions.

use faultline_saved_work::edits::{Field, MAX_ADDED, Place, Row};
use yew::html::Scope;

use super::form::id_of;
use super::screen::{Msg, Open, Screen};
use crate::app::dom;
use crate::app::el::{El, button_of, el};

impl Open {
    pub(super) fn list(&self, link: &Scope<Screen>) -> El {
        let editor = self.editor();
        let rows = self.editor().rows();
        let group = |title: Option<&'static str>, is_in_group: fn(&Row) -> bool| {
            let items: Vec<_> = rows
                .iter()
                .filter(|row| is_in_group(row))
                .map(|row| self.row(link, row))
                .collect();
            let heading = title
                .filter(|_| !items.is_empty())
                .map(|title| el("h2").text(title));
            el("div")
                .child_some(heading)
                .child(el("ul").children(items))
        };
        let add_question = || {
            let add = link.callback(|_| {
                Msg::Edit(
                    Box::new(|editor| editor.add_question(dom::now_ms())),
                    Some(id_of(Field::Ask)),
                )
            });
            button_of("btn", "Add a closing question")
                .id("add-question")
                .on_click(add)
        };
        let add_step = button_of("btn", "Add a step here")
            .id("add-step")
            .set(
                "title",
                "Adds a step after this one, showing what is in the preview",
            )
            .on_click(link.callback(|_| Msg::AddStep));
        let adders = if editor.can_add() {
            let is_on_one_system = editor.edits().story.is_some() && !editor.edits().has_scenes();
            let convert = is_on_one_system.then(|| {
                button_of("btn", "Convert it for any systems")
                    .id("convert")
                    .set(
                        "title",
                        "Makes a copy that can take steps from any playground",
                    )
                    .on_click(link.callback(|_| Msg::Convert))
            });
            let playgrounds = editor.edits().has_scenes().then(|| {
                button_of("btn", "Add from a playground")
                    .id("add-from-playground")
                    .on_click(link.callback(|_| Msg::AddFromPlayground))
            });
            let has_stage = !editor.edits().has_scenes() || !editor.edits().steps.is_empty();
            el("div")
                .child_some(has_stage.then_some(add_step))
                .child_some(convert.or(playgrounds))
                .child_some(editor.edits().story.is_none().then(add_question))
        } else {
            el("p").text(format!(
                "A copy can add up to {MAX_ADDED} steps and questions."
            ))
        };
        let groups = [
            group(None, |row| row.place == Place::About),
            group(Some("Steps"), |row| {
                matches!(row.place, Place::Step(_)) && !row.is_orphan
            }),
            group(Some("Challenges"), |row| {
                matches!(row.place, Place::Challenge(_)) && !row.is_orphan
            }),
            group(Some("Closing questions"), |row| {
                matches!(row.place, Place::Question(_)) && !row.is_orphan
            }),
            group(None, |row| row.place == Place::Recap && !row.is_orphan),
            group(Some("No longer in the lesson"), |row| row.is_orphan),
        ];
        el("nav")
            .class("places")
            .set("aria-label", "Parts of the lesson")
            .child(el("div").class("groups").children(groups))
            .child(adders.class("adders"))
    }

    fn row(&self, link: &Scope<Screen>, row: &Row) -> El {
        let place = row.place.clone();
        let (sign, state) = if row.needs_attention {
            ("!", "needs attention")
        } else if row.is_left_out {
            ("", "skipped")
        } else if row.is_changed {
            ("\u{25cf}", "changed")
        } else {
            ("", "")
        };
        let number = matches!(place, Place::Step(_)).then(|| {
            el("span").class("place-number").text(match row.number {
                Some(number) if row.has_answer_step => format!("{number}\u{2013}{}", number + 1),
                Some(number) => number.to_string(),
                None => String::new(),
            })
        });
        let button = el("button")
            .set("type", "button")
            .set("title", row.title.clone())
            .set_some("data-id", place.id().map(str::to_owned))
            .set_some(
                "aria-current",
                (place == *self.editor().selected()).then_some("true"),
            )
            .flag("data-skipped", row.is_left_out)
            .child_some(number)
            .child(
                el("span")
                    .class("place-title")
                    .text(row.title.clone())
                    .child_some(row.system.map(|system| el("small").text(system))),
            )
            .child(
                el("span")
                    .class_if("place-sign", row.needs_attention, "fault")
                    .set("aria-hidden", "true")
                    .text(sign),
            )
            .child_some(
                (!state.is_empty()).then(|| el("span").class("said").text(format!(", {state}"))),
            )
            .on_click(link.callback(move |_| Msg::Select(place.clone())));
        el("li")
            .child_some(row.goes_deeper.then(|| el("p").text("Go deeper")))
            .child(button)
    }
}
