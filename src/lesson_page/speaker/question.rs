//! The form in which the speaker types a question of their own, out of the audience's sight.

use faultline_page::vote::{OwnQuestion, letter};
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use crate::app::dialog::Dialog;
use crate::app::dom;
use crate::app::el::{El, el};

#[derive(PartialEq, Properties)]
pub struct Props {
    /// The question on the screen, to be edited.
    pub current: Option<OwnQuestion>,
    /// Called on closing, with the question unless the form was dismissed.
    pub on_close: Callback<Option<OwnQuestion>>,
}

#[component]
pub fn QuestionForm(props: &Props) -> Html {
    let draft = use_mut_ref(|| props.current.clone().unwrap_or_default());
    // Set the focus later, because the dialog opens in its own effect and would take the focus
    // back.
    use_effect_with((), |()| {
        wasm_bindgen_futures::spawn_local(async { dom::focus("own-text") });
    });
    let question = draft.borrow().clone();
    let on_text = |option: Option<usize>| {
        let draft = draft.clone();
        Callback::from(move |event: InputEvent| {
            let typed = event.target_unchecked_into::<HtmlInputElement>().value();
            match option {
                Some(index) => draft.borrow_mut().options[index] = typed,
                None => draft.borrow_mut().text = typed,
            }
        })
    };
    let text = field(&question.text, OwnQuestion::TEXT_MAX, on_text(None)).id("own-text");
    let options = question
        .options
        .iter()
        .enumerate()
        .map(|(index, option_text)| {
            let input = field(option_text, OwnQuestion::OPTION_MAX, on_text(Some(index)));
            labelled(format!("Option {}", letter(index)), input)
        });
    let edited = draft.clone();
    let on_answer = Callback::from(move |event: Event| {
        let chosen = event.target_unchecked_into::<HtmlSelectElement>().value();
        edited.borrow_mut().answer = chosen.parse().ok();
    });
    let on_submit = props.on_close.reform({
        let draft = draft.clone();
        move |event: SubmitEvent| {
            event.prevent_default();
            Some(draft.borrow().clone())
        }
    });
    let (action, note) = match props.current {
        Some(_) => (
            "Update the question",
            "Changing the options starts a new vote.",
        ),
        None => ("Ask the room", "Leave blank whatever you will say aloud."),
    };
    let submit = el("button").class("black").id("own-ask").text(action);
    let form = el("form")
        .class("own-form")
        .on_submit(on_submit)
        .child(labelled("Question", text))
        .children(options)
        .child(labelled(
            "Right answer",
            answers(&question).on_change(on_answer),
        ))
        .child(
            el("div")
                .class("row")
                .child(submit)
                .child(el("span").class("muted").text(note)),
        );
    let content = Html::from(form);
    let on_close = props.on_close.reform(|()| None);
    html! { <Dialog id="own-dialog" title="Your own question" {content} {on_close} /> }
}

fn labelled(name: impl Into<AttrValue>, control: El) -> El {
    el("label").child(el("span").text(name)).child(control)
}

fn field(text: &str, max_length: usize, on_input: Callback<InputEvent>) -> El {
    el("input")
        .class("field")
        .set("maxlength", max_length.to_string())
        .set("autocomplete", "off")
        .value(text.to_owned())
        .on_input(on_input)
}

fn answers(question: &OwnQuestion) -> El {
    let choice = |index: usize| {
        el("option")
            .set("value", index.to_string())
            .flag("selected", question.answer == Some(index))
            .text(letter(index).to_string())
    };
    let none = el("option")
        .set("value", "")
        .flag("selected", question.answer.is_none())
        .text("None");
    el("select")
        .class("select")
        .id("own-answer")
        .child(none)
        .children((0..question.options.len()).map(choice))
}
