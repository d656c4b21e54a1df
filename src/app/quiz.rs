//! Closing questions, asked one at a time: at the end of a lesson, and in the home page's review.

use std::rc::Rc;

use faultline_curriculum::MAX_OPTIONS;
use faultline_curriculum::question::Question;
use faultline_exports::html::unbroken;
use yew::prelude::*;

use super::el::{El, button_of, el};
use super::icon::{Icon, icon};
use super::{dom, results};
use crate::content::LessonRef;

/// The options' names and keys. Digits would be confused with options that are numbers.
const LETTERS: [&str; MAX_OPTIONS] = ["A", "B", "C", "D"];

/// A question and its lesson.
#[derive(PartialEq)]
pub(crate) struct Asked {
    pub slug: &'static str,
    pub question: Question,
}

/// Where the questions are asked.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Setting {
    Lesson,
    Review,
}

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    /// At least one.
    pub questions: Rc<[Asked]>,
    pub setting: Setting,
    /// The learner has finished, or skipped the rest.
    pub on_end: Callback<()>,
}

#[derive(Default)]
pub(crate) struct Quiz {
    index: usize,
    chosen: Option<usize>,
    /// The id of what gets the focus after the next render.
    focus: Option<&'static str>,
}

pub(crate) enum Msg {
    Choose(usize),
    /// Moves on from an answer.
    Onward,
}

impl Component for Quiz {
    type Message = Msg;
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Self::at(0)
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let props = ctx.props();
        let Asked { slug, question } = &props.questions[self.index];
        match msg {
            Msg::Choose(place) if self.chosen.is_some() || place >= question.options.len() => {
                return false;
            }
            Msg::Choose(place) => {
                results::note_answer(slug, &question.id, place == question.answer);
                (self.chosen, self.focus) = (Some(place), Some("quiz-next"));
            }
            Msg::Onward if self.chosen.is_none() => return false,
            Msg::Onward if self.index + 1 == props.questions.len() => props.on_end.emit(()),
            Msg::Onward => *self = Self::at(self.index + 1),
        }
        true
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        if let Some(id) = self.focus.take() {
            dom::focus(id);
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props {
            questions, setting, ..
        } = ctx.props();
        let Asked { slug, question } = &questions[self.index];
        let mut place = format!("Question {} of {}", self.index + 1, questions.len());
        if *setting == Setting::Review
            && let Some(LessonRef(lesson)) = LessonRef::find(slug)
        {
            place = format!("{place} \u{b7} {}", lesson.title);
        }
        let ask = el("h3")
            .id("quiz-ask")
            .set("tabindex", "-1")
            .child(el("small").class("muted").text(place))
            .child(el("span").text(unbroken(&question.ask)));
        let options = el("div")
            .set("role", "group")
            .set("aria-label", "Answers")
            .children((0..question.options.len()).map(|place| self.option(ctx, question, place)));
        el("div")
            .class("quiz")
            .set("tabindex", "-1")
            .on_key_down(ctx.link().batch_callback(|event| press(&event)))
            .children([ask, options, self.feedback(question), self.buttons(ctx)])
            .into()
    }
}

impl Quiz {
    fn at(index: usize) -> Self {
        Self {
            index,
            focus: Some("quiz-ask"),
            ..Self::default()
        }
    }

    fn option(&self, ctx: &Context<Self>, question: &Question, place: usize) -> El {
        let (class, mark) = if self.chosen.is_some() && place == question.answer {
            ("btn right", Some(Icon::Check))
        } else if self.chosen == Some(place) {
            ("btn wrong", Some(Icon::Cross))
        } else {
            ("btn", None)
        };
        el("button")
            .class(class)
            .set("type", "button")
            .flag("disabled", self.chosen.is_some())
            .on_click(ctx.link().callback(move |_| Msg::Choose(place)))
            .child(el("b").text(LETTERS[place]))
            .child(
                el("span")
                    .class("space")
                    .text(unbroken(&question.options[place])),
            )
            .child_some(mark.map(icon))
    }

    fn feedback(&self, question: &Question) -> El {
        let feedback = el("p").id("quiz-feedback").set("role", "status");
        let Some(chosen) = self.chosen else {
            return feedback;
        };
        let letter = LETTERS[question.answer];
        let (class, verdict) = match chosen == question.answer {
            true => ("right", "Correct. ".to_owned()),
            false => ("wrong", format!("Not quite: the answer is {letter}. ")),
        };
        let answer = format!("{}. ", question.options[question.answer]);
        feedback
            .child(el("b").class(class).text(verdict))
            .child(el("span").class("said").text(answer))
            .child(el("span").text(unbroken(&question.why)))
    }

    fn buttons(&self, ctx: &Context<Self>) -> El {
        let props = ctx.props();
        let (finish, skip) = match props.setting {
            Setting::Review => ("Finish the review", "Stop for now"),
            Setting::Lesson => ("See the recap", "Skip to the recap"),
        };
        let is_over = self.chosen.is_some() && self.index + 1 == props.questions.len();
        let onward = if is_over { finish } else { "Next question" };
        let onward = button_of("black", onward)
            .id("quiz-next")
            .flag("hidden", self.chosen.is_none())
            .on_click(ctx.link().callback(|_| Msg::Onward));
        let skip = button_of("btn quiet", skip)
            .id("quiz-skip")
            .flag("hidden", is_over)
            .on_click(props.on_end.reform(|_| ()));
        el("div").class("row").children([onward, skip])
    }
}

/// What a key means while the focus is in the quiz.
fn press(event: &KeyboardEvent) -> Option<Msg> {
    if event.ctrl_key() || event.meta_key() || event.alt_key() {
        return None;
    }
    let key = event.key();
    let msg = match key.as_str() {
        // A key that is held would rush past the explanation.
        "Enter" if event.repeat() => None,
        _ => {
            let place = LETTERS
                .iter()
                .position(|one| one.eq_ignore_ascii_case(&key));
            Some(Msg::Choose(place?))
        }
    };
    event.prevent_default();
    msg.filter(|_| !event.repeat())
}
