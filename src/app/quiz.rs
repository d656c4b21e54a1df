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
    /// In presenter mode, where nothing is saved.
    Room,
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
    is_revealed: bool,
    /// The id of what gets the focus after the next render.
    focus: Option<&'static str>,
}

pub(crate) enum Msg {
    Choose(usize),
    /// Reveals the answer or, if it is showing, moves on.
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
            Msg::Choose(place) if self.is_revealed || place >= question.options.len() => {
                return false;
            }
            Msg::Choose(place) => {
                if props.setting != Setting::Room {
                    results::note_answer(slug, &question.id, place == question.answer);
                }
                self.chosen = Some(place);
                self.reveal();
            }
            Msg::Onward if !self.is_revealed => self.reveal(),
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
        let setting = *setting;
        el("div")
            .class("quiz")
            .set("tabindex", "-1")
            .on_key_down(
                ctx.link()
                    .batch_callback(move |event| press(&event, setting)),
            )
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

    fn reveal(&mut self) {
        self.is_revealed = true;
        self.focus = Some("quiz-next");
    }

    fn option(&self, ctx: &Context<Self>, question: &Question, place: usize) -> El {
        let (class, mark) = if self.is_revealed && place == question.answer {
            ("btn right", Some(Icon::Check))
        } else if self.chosen == Some(place) {
            ("btn wrong", Some(Icon::Cross))
        } else {
            ("btn", None)
        };
        el("button")
            .class(class)
            .set("type", "button")
            .flag("disabled", self.is_revealed)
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
        if !self.is_revealed {
            return feedback;
        }
        let letter = LETTERS[question.answer];
        let (class, verdict) = match self.chosen {
            Some(place) if place == question.answer => ("right", "Correct. ".to_owned()),
            Some(_) => ("wrong", format!("Not quite: the answer is {letter}. ")),
            None => ("right", format!("The answer is {letter}. ")),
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
            Setting::Lesson | Setting::Room => ("See the recap", "Skip to the recap"),
        };
        let is_over = self.is_revealed && self.index + 1 == props.questions.len();
        let onward = match self.is_revealed {
            true if is_over => finish,
            true => "Next question",
            false => "Show the answer",
        };
        let onward = button_of("black", onward)
            .id("quiz-next")
            .flag(
                "hidden",
                !self.is_revealed && props.setting != Setting::Room,
            )
            .on_click(ctx.link().callback(|_| Msg::Onward));
        let skip = button_of("btn quiet", skip)
            .id("quiz-skip")
            .flag("hidden", is_over)
            .on_click(props.on_end.reform(|_| ()));
        el("div").class("row").children([onward, skip])
    }
}

/// What a key means while the focus is in the quiz.
fn press(event: &KeyboardEvent, setting: Setting) -> Option<Msg> {
    if event.ctrl_key() || event.meta_key() || event.alt_key() {
        return None;
    }
    let key = event.key();
    let msg = match key.as_str() {
        // A key that is held would rush past the explanation.
        "Enter" if event.repeat() => None,
        // This is what a presenter's clicker sends.
        "PageDown" if setting == Setting::Room => Some(Msg::Onward),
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
