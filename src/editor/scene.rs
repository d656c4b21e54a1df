//! The controls that only a story's step has: its sentence, view, slider and playground.

use std::rc::Rc;

use faultline_saved_work::edits::{Editor, Field, StoredStep};
use faultline_systems::ParamSpec;
use faultline_view::arrangement::Shown;
use yew::html::Scope;

use super::adding;
use super::form::id_of;
use super::screen::{Msg, Open, Screen};
use crate::app::el::{El, button_of, el};
use crate::app::handover::Handover;
use crate::lesson_page::control::select;

impl Open {
    /// The choice of whether the page's sentence follows the narration, and a way to reword it.
    pub(super) fn sentence_choice(&self, link: &Scope<Screen>) -> Option<El> {
        let editor = self.editor();
        let is_said = editor.says_result()?;
        let checkbox = el("input")
            .id("edit-sentence")
            .set("type", "checkbox")
            .checked(is_said)
            .on_change(link.callback(|_| Msg::edit(Editor::toggle_sentence)));
        let asks = !editor.options().0.is_empty();
        let label = if asks {
            " After the answer, say the result"
        } else {
            " Then say the result"
        };
        let sentence = self.preview.sentence.clone().filter(|_| is_said && !asks);
        let sentence = sentence.map(|sentence| {
            let line = el("p")
                .class("help")
                .id("edit-result")
                .text(format!("{sentence} "));
            let reword = link.callback(move |_| {
                let sentence = sentence.clone();
                let change = move |editor: &mut Editor| editor.reword_sentence(&sentence);
                Msg::Edit(Box::new(change), Some(id_of(Field::Narration)))
            });
            line.child(
                button_of("inline", "Reword it")
                    .id("reword")
                    .on_click(reword),
            )
        });
        Some(
            el("div")
                .class("result-choice")
                .child(el("label").child(checkbox).text(label))
                .child_some(sentence),
        )
    }

    pub(super) fn view_choice(&self, link: &Scope<Screen>) -> Option<El> {
        const VIEWS: [(Shown, &str); 3] = [
            (Shown::Mechanism, "The cluster"),
            (Shown::Result, "The results"),
            (Shown::Both, "Both, where they fit"),
        ];
        let view = self.editor().view()?;
        let chosen = VIEWS.iter().position(|(other, _)| *other == view)?;
        let options = Vec::from(VIEWS.map(|(_, label)| el("option").text(label)));
        let on_pick =
            link.callback(|index: usize| Msg::edit(move |editor| editor.set_view(VIEWS[index].0)));
        let list = select(el("select").id("edit-view"), options, chosen, on_pick);
        let label = el("label").set("for", "edit-view").text("View");
        Some(el("div").class("labelled").child(label).child(list))
    }

    pub(super) fn slider_choice(&self, link: &Scope<Screen>) -> Option<El> {
        let editor = self.editor();
        let settings = Some(editor.settings()).filter(|settings| !settings.is_empty())?;
        let chosen = settings
            .iter()
            .position(|spec| Some(spec.name) == editor.slider());
        // A design's parts have settings with the same labels, so name those by their parts.
        let label = |spec: &&'static ParamSpec| {
            let is_shared = settings
                .iter()
                .filter(|other| other.label == spec.label)
                .count()
                > 1;
            if is_shared { spec.name } else { spec.label }
        };
        let labels = ["None"].into_iter().chain(settings.iter().map(label));
        let options: Vec<_> = labels.map(|label| el("option").text(label)).collect();
        let on_pick = link.callback(move |index: usize| {
            let param = index.checked_sub(1).map(|index| settings[index].name);
            Msg::edit(move |editor| editor.set_slider(param))
        });
        let chosen = chosen.map_or(0, |index| index + 1);
        let list = select(el("select").id("edit-slider"), options, chosen, on_pick);
        let label = el("label").set("for", "edit-slider").text("Slider");
        Some(el("div").class("labelled").child(label).child(list))
    }

    /// Opens the selected step in its playground, and returns whether it could.
    pub(super) fn reopen(&mut self, handover: &Rc<Handover>) -> bool {
        if self.draft.saved.is_none() {
            self.draft.prefer();
        }
        let editor = self.editor();
        let saved = self.draft.saved.as_ref().filter(|_| !self.draft.is_unsaved);
        let (Some(saved), Some(id), Some(address)) =
            (saved, editor.selected().id(), editor.playground_address())
        else {
            "This step cannot be opened in a playground.".clone_into(&mut self.status);
            return false;
        };
        let step = StoredStep {
            story: saved.id.clone(),
            step: id.to_owned(),
        };
        adding::reopen(step, &editor.text(Field::Heading), &address, handover);
        true
    }
}
