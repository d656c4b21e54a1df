//! Beneath the stage: the sentence, and the one black button or the answers in its place.

use faultline_course::walkthrough::{Onward, Walkthrough};
use faultline_course::{Session, Step};
use yew::prelude::*;

use super::{LessonPage, Msg, question};
use crate::app::el::{El, button_of, el};
use crate::app::prose;
use crate::workspace::door::Door;
use crate::workspace::keys::Press;
use crate::workspace::player::Player;

const ELSEWHERE: &str = "The stage shows a different run from the one that this task describes.";
const UNSOLVED: &str = "This step follows an exercise. The stage may differ from the text until you run your solution there.";
const REPLACED: &str =
    "The stage runs your program, while this text describes the lesson\u{2019}s.";

impl LessonPage {
    pub(super) fn sentence(&self, ctx: &Context<Self>, player: &Player) -> Html {
        let index = self.ask(player, Walkthrough::narrated_step);
        let Some(step) = self.lesson.0.steps.get(index) else {
            return Html::default();
        };
        if self.is_off_script(player) {
            return self.way_back(ctx, player, index);
        }
        let has_vote = player.read(|session| self.walk.shown_vote(session).is_some());
        // While an answer is played, the feedback on the one before would be taken for its own.
        let feedback = self
            .feedback(player, index)
            .filter(|_| !self.walk.is_playing() && !has_vote);
        // An exercise stays in view whatever is on the stage, so say when the two differ.
        let note = |words| Some(el("p").class("feedback muted").id("elsewhere").text(words));
        let feedback = match !self.is_narrated(player) && !self.goals.is_awaited(player) {
            true => note(ELSEWHERE),
            false if self.lacks_solution(player) => feedback.or_else(|| note(UNSOLVED)),
            false if !step.by_code && self.has_replaced_example(player) => {
                feedback.or_else(|| note(REPLACED))
            }
            false => feedback,
        };
        let feedback = self.test_feedback(player).or(feedback);
        let words = match self.ask(player, Walkthrough::shows_bars) {
            true => prose::inlines(&question::within(&step.say)),
            false => prose::sentence(step),
        };
        let words = el("p").class("say").id("say").child(words);
        // At first there is only one thing to do.
        // A story's note may give its answer away.
        let offers_why = if self.is_story() {
            !self.ask(player, Walkthrough::awaits_answer)
        } else {
            index > 0
        };
        let why = (offers_why && !step.why.is_empty()).then(|| self.why(ctx, step));
        let has_passed = self.ask(player, Walkthrough::has_passed);
        let goal = player.read(|session| self.test_summary(session));
        let goal = goal.filter(|_| !has_vote).map(|words| {
            let line = el("p").class_if("goal", has_passed, "passed");
            line.id("goal").text(words)
        });
        let told = el("div")
            .class("told")
            .child(words)
            .child_some(why)
            .child_some(goal)
            .child_some(self.refusal());
        let go = el("div")
            .child(self.go(ctx, player, index))
            .child_some(self.for_room(ctx, player));
        self.frame(ctx, player, index, feedback, told, go)
    }

    /// The button that opens a step's longer text.
    pub(super) fn why(&self, ctx: &Context<Self>, step: &Step) -> El {
        button_of("why", if step.by_code { "How?" } else { "Why?" })
            .id("why")
            .state("aria-expanded", self.door == Some(Door::Why))
            .on_click(ctx.link().callback(|_| Msg::Door(Door::Why)))
    }

    pub(super) fn frame(
        &self,
        ctx: &Context<Self>,
        player: &Player,
        index: usize,
        feedback: Option<El>,
        told: El,
        go: El,
    ) -> Html {
        let is_tab = self.shows_workspace(player);
        // In the workspace the words scroll, and the button stays in view.
        let steps = self
            .step_picker(ctx, index)
            .child_some(self.standing(ctx, index));
        let words = el("div")
            .class("words")
            .set_some("tabindex", is_tab.then_some("0"))
            .child_some(feedback)
            .child(told);
        el("section")
            .class("sentence")
            .id("task")
            .set_some("role", is_tab.then_some("tabpanel"))
            .set("aria-label", if is_tab { "Task" } else { "The lesson" })
            .child(words)
            .child(go.class("go").child(steps))
            .into()
    }

    /// Why what the reader wanted last was not done.
    pub(super) fn refusal(&self) -> Option<El> {
        let why = self.refused.clone()?;
        Some(
            el("p")
                .class("fault")
                .id("refused")
                .set("role", "alert")
                .text(why),
        )
    }

    /// In place of a narration that the reader's changes have made untrue.
    fn way_back(&self, ctx: &Context<Self>, player: &Player, index: usize) -> Html {
        let words = match player.read(Session::has_edited_protocol) {
            true => {
                "The stage runs your version of the protocol, which the lesson\u{2019}s text \
                     does not describe. Test it under Break it, or return to the step you were on. \
                     Your edits are saved."
            }
            false => {
                "You have changed this run, so the lesson\u{2019}s text no longer describes it. \
                      Keep experimenting, or return to the step you were on."
            }
        };
        let told = el("div")
            .class("told")
            .child(el("p").class("say").id("say").text(words))
            .child_some(self.refusal());
        let back = button_of("black", "Back to the lesson")
            .id("go")
            .on_click(ctx.link().callback(|_| Msg::Press(Press::Onward)));
        self.frame(ctx, player, index, None, told, el("div").child(back))
    }

    /// The button, or the answers.
    fn go(&self, ctx: &Context<Self>, player: &Player, index: usize) -> El {
        let link = ctx.link();
        let step = &self.lesson.0.steps[index];
        let button = |words: String| {
            el("button")
                .class("black")
                .id("go")
                .set("type", "button")
                .on_click(link.callback(|_| Msg::Press(Press::Onward)))
                .text(words)
        };
        if self.goals.is_awaited(player) && !self.ask(player, Walkthrough::shows_bars) {
            return button("Your turn\u{2026}".to_owned()).state("aria-busy", true);
        }
        match self.ask(player, Walkthrough::onward) {
            Onward::Skip(_) => {
                let skip = button_of("black", "Skip ahead").id("go");
                return skip.on_click(link.callback(|_| Msg::Skip));
            }
            Onward::CloseVote | Onward::Continue => return button("Continue".to_owned()),
            Onward::Return | Onward::End | Onward::Ask | Onward::Take => {}
        }
        if index + 1 == self.lesson.0.steps.len() && self.is_story() {
            // Another element than the button before it, so that one Enter too many does nothing.
            let again = button_of("black", "Start again").id("go").key("again");
            return again.on_click(link.callback(|_| Msg::Press(Press::Again)));
        }
        if index + 1 == self.lesson.0.steps.len() {
            return button(self.ending().to_owned());
        }
        if step.options.is_empty() {
            return button(step.action.label.clone());
        }
        if self.ask(player, Walkthrough::is_voting) {
            return button("Show the answer".to_owned());
        }
        if !self.ask(player, Walkthrough::awaits_answer) {
            return button("See it again".to_owned());
        }
        let option = |(place, words): (usize, &String)| {
            el("button")
                .class("answer")
                .set("type", "button")
                .on_click(link.callback(move |_| Msg::Answer(place)))
                .text(words.clone())
        };
        el("div")
            .class("answers")
            .id("answers")
            .set("tabindex", "-1")
            .set("role", "group")
            .set("aria-label", "Your answer")
            .children(step.options.iter().enumerate().map(option))
    }

    /// What else a step offers before a class, with its button's words.
    pub(super) fn offer(&self, player: &Player) -> Option<(&'static str, Press)> {
        let step = self.lesson.0.steps.get(player.read(Session::step_index))?;
        match step {
            _ if self.goals.is_active => Some(("Show me (D)", Press::Solve)),
            _ if self.ask(player, Walkthrough::can_vote) => Some(("Ask the room (A)", Press::Vote)),
            _ if self.walk.is_playing() || self.ask(player, Walkthrough::shows_bars) => None,
            _ => (step.by_code && !self.lesson.0.solution(Some(step)).is_empty())
                .then_some(("Run the solution (D)", Press::Solve)),
        }
    }

    fn for_room(&self, ctx: &Context<Self>, player: &Player) -> Option<El> {
        let (words, press) = self.offer(player).filter(|_| self.walk.presenting)?;
        let on_click = ctx.link().callback(move |_| Msg::Press(press));
        Some(button_of("back", words).id("offer").on_click(on_click))
    }

    /// Whether the answer to the question before was right, and why.
    pub(super) fn feedback(&self, player: &Player, index: usize) -> Option<El> {
        let before = self.lesson.0.steps.get(index.checked_sub(1)?)?;
        let quoted = |option: &str| {
            format!(
                "\u{201c}{}\u{201d}",
                option.trim_matches(['\u{201c}', '\u{201d}'])
            )
        };
        let right = quoted(before.right()?);
        let is_right = player.read(|session| self.walk.is_right(session, index - 1));
        let (class, verdict) = match is_right {
            Some(true) => ("feedback right", format!("Correct: {right}. ")),
            Some(false) => (
                "feedback wrong",
                format!("Not quite: the answer was {right}. "),
            ),
            None if self.ask(player, Walkthrough::shows_answer) => {
                ("feedback right", format!("The answer was {right}. "))
            }
            None => return None,
        };
        Some(
            el("p")
                .class(class)
                .id("feedback")
                .child(el("b").class("verdict").text(verdict))
                .child(prose::inlines(&before.feedback)),
        )
    }
}
