//! The area beneath the stage: the sentence, and the main (black) button or a question's answers.

use faultline_lesson::Step;
use faultline_lesson::suite::Feedback;
use faultline_page::Message;
use faultline_page::intent::Intent;
use faultline_page::keys::Press;
use faultline_page::narration::{AnswerFeedback, MainButton, Preface, Text};
use faultline_page::panel::Panel;
use faultline_saved_work::progress::Standing;
use yew::prelude::*;

use super::interim;
use super::view::PageView;
use crate::app::el::{El, button_of, el, refused};
use crate::app::prose;

impl PageView<'_> {
    pub(super) fn sentence(&self) -> Html {
        let Some(narration) = self.state.narration() else {
            return Html::default();
        };
        let preface = narration.preface.map(|preface| match preface {
            Preface::Answer(feedback) => answer_feedback(feedback),
            Preface::Mismatch(text) => el("p").class("feedback muted").id("elsewhere").text(text),
            Preface::GradedTest(feedback) => test_feedback(feedback),
        });
        let result = self.state.scene_report();
        let id = if result.is_some() { "own-words" } else { "say" };
        let say = el("p").class("say").id(id).set_some("lang", self.lang());
        let say = match &narration.text {
            Text::Step(step) => say.child(prose::sentence(step)),
            Text::Question(question) => say.child(prose::inlines(question)),
            Text::OffScript(text) => say.text(*text),
            Text::Experiment(report) => self.finding(report),
        };
        let step = &self.state.lesson().steps[narration.step];
        let has_passed = self.state.walkthrough().has_passed(self.state.session());
        let summary = narration.test_summary.map(|text| {
            let line = el("p").class_if("goal", has_passed, "passed");
            line.id("goal").text(text.to_owned())
        });
        let step_text = match self.state.interim_text() {
            Some(text) => interim::step_text(&text, step),
            None => el("div")
                .class("told")
                .child(say)
                .child_some(result.map(|report| self.finding(&report)))
                .child_some(self.slider_reset())
                .child_some(narration.offers_why.then(|| self.why(step)))
                .child_some(summary),
        };
        // A moved slider's sentence takes the place of the step's text and feedback. They keep their
        // space, so that the stage stands still.
        let keeps_space = self.state.has_moved_slider() && self.state.panels().open().is_none();
        let (preface, step_text) = if keeps_space {
            let feedback = self.answer_feedback(narration.step);
            let step_text = interim::instead_of(el("div").child(step_text), step);
            (
                feedback.map(|line| line.flag("data-reserved", true)),
                step_text,
            )
        } else {
            (preface, step_text)
        };
        let step_text = step_text.child_some(self.refusal());
        let presenter_action = narration.presenter_action.map(|(text, press)| {
            button_of("back", text)
                .id("offer")
                .on_click(self.presses(press))
        });
        let go = el("div")
            .child(self.main_button(&narration.button))
            .child_some(self.state.withheld_button().map(interim::reserved))
            .child_some(presenter_action);
        self.sentence_frame(narration.step, preface, step_text, go)
    }

    /// The button that opens a step's longer text.
    pub(super) fn why(&self, step: &Step) -> El {
        let is_open = self.state.panels().open() == Some(Panel::Why);
        button_of("why", if step.by_code { "How?" } else { "Why?" })
            .id("why")
            .state("aria-expanded", is_open)
            .on_click(self.link.callback(|_| Message::TogglePanel(Panel::Why)))
    }

    pub(super) fn sentence_frame(
        &self,
        step: usize,
        preface: Option<El>,
        step_text: El,
        go: El,
    ) -> Html {
        let is_tab = self.state.shows_workspace();
        // Where space is short the text scrolls, and the button stays in view.
        let scrolls = is_tab || self.fills_phone() || self.state.panels().has_tools_open();
        let has_steps = !self.state.content().is_in_article();
        let steps = has_steps.then(|| {
            self.step_picker(step)
                .child_some(self.exercise_status(step))
        });
        let text_area = el("div")
            .class("words")
            .set_some("tabindex", scrolls.then_some("0"))
            .child_some(preface)
            .child(step_text);
        el("section")
            .class("sentence")
            .id("task")
            .set_some("role", is_tab.then_some("tabpanel"))
            .set("aria-label", if is_tab { "Task" } else { "The lesson" })
            .child(text_area)
            .child(go.class("go").child_some(steps))
            .into()
    }

    /// The reason why the reader's last action was refused.
    pub(super) fn refusal(&self) -> Option<El> {
        let why = self.workspace.refused.clone()?;
        let details = self.state.offers_program_error().then(|| {
            let show = self
                .link
                .callback(|_| Message::Intent(Intent::Show(Panel::Code)));
            button_of("btn", "Show the error")
                .id("show-error")
                .on_click(show)
        });
        Some(refused(why).child_some(details))
    }

    /// The outcome of the question before the step at an index.
    pub(super) fn answer_feedback(&self, step: usize) -> Option<El> {
        self.state.answer_feedback(step).map(answer_feedback)
    }

    fn main_button(&self, kind: &MainButton) -> El {
        let button = || button_of("black", kind.label().to_owned()).id("go");
        let option = |(index, text): (usize, &String)| {
            button_of("answer", text.clone())
                .set_some("lang", self.lang())
                .on_click(self.link.callback(move |_| Message::Answer(index)))
        };
        match kind {
            MainButton::Onward(_) => button().on_click(self.presses(Press::Onward)),
            MainButton::AwaitingGoal => button()
                .state("aria-busy", true)
                .on_click(self.presses(Press::Onward)),
            MainButton::SkipAhead => button().on_click(self.link.callback(|_| Message::SkipAhead)),
            // This button replaces the one that the reader has just pressed. Its own Yew key makes
            // it a new element without the focus, so that an extra Enter does not restart the
            // lesson.
            MainButton::StartAgain => button().key("again").on_click(self.presses(Press::Again)),
            MainButton::Answers(options) => el("div")
                .class("answers")
                .id("answers")
                .set("tabindex", "-1")
                .set("role", "group")
                .set("aria-label", kind.label().to_owned())
                .children(options.iter().enumerate().map(option)),
        }
    }

    /// Says whether an exercise has been solved, or its solution viewed.
    fn exercise_status(&self, step: usize) -> Option<El> {
        let lesson = self.state.lesson();
        let step = Some(&lesson.steps[step]).filter(|step| step.by_code)?;
        let (class, text) = match self.site.progress.of(&lesson.slug).standing(&step.id) {
            Standing::Open => return None,
            Standing::Viewed => ("standing", "Solution viewed"),
            Standing::Solved => ("standing solved", "\u{2713} Solved"),
        };
        Some(el("span").class(class).id("standing").text(text))
    }
}

fn answer_feedback(feedback: AnswerFeedback) -> El {
    let class = if feedback.is_wrong {
        "feedback wrong"
    } else {
        "feedback right"
    };
    el("p")
        .class(class)
        .id("feedback")
        .child(el("b").class("verdict").text(feedback.verdict))
        .child(prose::inlines(feedback.explanation))
}

fn test_feedback(feedback: &Feedback) -> El {
    let line = |label: El, text: &str| {
        let text = el("span").text(text.to_owned());
        el("p").child(label).child(text)
    };
    let expected = el("b").text("This test expected: ");
    let found = el("b").class("verdict").text("It found: ");
    el("div")
        .class("feedback wrong")
        .id("test-feedback")
        .child(line(expected, &feedback.expected))
        .child(line(found, &feedback.found))
}
