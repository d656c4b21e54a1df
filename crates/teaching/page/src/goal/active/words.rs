//! A goal's status, verdict and advice, in words.

use faultline_lesson::goals::{Board, Kind, Mark, Subject, Verdict};
use faultline_sim::Span;
use faultline_systems::text::noun_for;

use super::{ActiveGoal, Author};
use crate::{LessonState, clock};

impl ActiveGoal {
    /// The verdict on the attempt, or else the feedback on its last decision, with its heading.
    pub fn outcome(&self) -> Option<(&str, &Verdict)> {
        let verdict = (self.practice_verdict.as_ref())
            .or(self.board.verdict.as_ref())
            .or(self.board.feedback.as_ref())
            .or(self.confirmation.as_ref())?;
        let heading = match self.author {
            Author::Solution if self.board.is_won() => "That is one solution.",
            _ => &verdict.heading,
        };
        Some((heading, verdict))
    }

    /// Labels a win that came from a link, so that it is not mistaken for the learner's own.
    pub(super) fn mark_as_shared(&self, board: &mut Board) {
        if self.is_shared()
            && let Some(verdict) = board.verdict.as_mut().filter(|verdict| verdict.is_won)
        {
            verdict
                .heading
                .push_str(" This solution was shared in a link.");
        }
    }

    /// The hint, the reminder or the notice that is shown, with its label.
    pub fn hint(&self) -> Option<(String, &str)> {
        let hint = self.hints.shown(&self.goal);
        hint.or_else(|| self.reminder()).or_else(|| self.notice())
    }

    /// A caption that describes the state of playback.
    pub fn caption(&self, page: &LessonState) -> String {
        let session = page.session();
        let now = if session.end().since(session.beginning()) < Span::from_secs(1) {
            clock::milliseconds(session.now().as_nanos())
        } else {
            clock::seconds(session.now().as_nanos())
        };
        match self.goal.kind() {
            Kind::Tune if self.is_shared() && self.has_chosen => {
                "Settings from a link, not tested yet".to_owned()
            }
            Kind::Tune => {
                let caption = self.board.caption.as_deref();
                caption
                    .unwrap_or("Not tested yet. This is just one run.")
                    .to_owned()
            }
            _ if page.playback.is_playing() => "Time is running".to_owned(),
            _ if self.board.verdict.is_some() => format!("Ended at {now}"),
            _ => format!("Paused at {now}"),
        }
    }

    /// Describes the next move of *Show me*; `None` unless it is running.
    pub fn demonstration(&self, page: &LessonState) -> Option<String> {
        if !self.play.is_following() {
            return None;
        }
        let next_move = self.play.next_move();
        let Some(command) = next_move.filter(|_| !page.playback.is_playing()) else {
            return Some("Showing a solution. Watch what happens.".to_owned());
        };
        let setting = self.board.dials.iter().find_map(|dial| {
            let stop = dial.stops.iter().find(|stop| stop.command == command)?;
            Some(format!("{}: {}", dial.label, stop.label))
        });
        let offer = self.demonstrated_offer(page).map(|offer| {
            let title = offer.subject.title(&page.playback.view(0).cluster);
            if title.is_empty() || self.goal.kind() == Kind::Decide {
                offer.label.clone()
            } else {
                format!("{title}: {}", offer.label)
            }
        });
        Some(format!(
            "Showing a solution. The next move is \u{201c}{}\u{201d}.",
            setting.or(offer).as_deref().unwrap_or(command)
        ))
    }

    /// The verdict, the question, or what is still to do.
    pub(in crate::goal) fn status(&self) -> String {
        let board = &self.board;
        if let (Some(right), Some(question)) = (&self.confirmation, &board.question) {
            return format!("{} {} {question}", right.heading, right.reason);
        }
        if let Some((_, verdict)) = self.outcome() {
            return format!("{} {}", verdict.heading, verdict.reason);
        }
        board.question.clone().unwrap_or_else(|| {
            let open = board
                .checklist
                .iter()
                .filter(|line| line.mark == Mark::Open);
            match open.map(|line| line.says.as_str()).collect::<Vec<_>>() {
                open if open.is_empty() => "Everything on the checklist holds so far.".to_owned(),
                open => format!("Still to do: {}.", open.join("; ")),
            }
        })
    }

    /// The status for a screen reader; `None` while time runs in a break or decide goal.
    pub(super) fn spoken_status(&self, page: &LessonState) -> Option<String> {
        match self.goal.kind() {
            Kind::Break | Kind::Decide if page.playback.is_playing() => None,
            Kind::Tune if self.verdict_at.is_some() => self.board.caption.clone(),
            Kind::Break if self.board.verdict.is_none() => {
                let at = clock::milliseconds(page.session().now().as_nanos());
                let Board { moves, offers, .. } = &self.board;
                let last_move = self.direct_move.as_ref().map_or("", |last| &last.words);
                Some(format!(
                    "{last_move}Time is paused at {at}. Moves made: {moves}. Moves possible: {}. {}",
                    offers.len(),
                    self.status()
                ))
            }
            _ => Some(match self.notice() {
                Some((label, words)) => format!("{label}{words} {}", self.status()),
                None => self.status(),
            }),
        }
    }

    /// Advice on what to do after a wrong decision, or once the last allowed move has been made.
    pub fn dead_end_advice(&self, page: &LessonState) -> Option<String> {
        let board = &self.board;
        if self.play.is_following() || board.verdict.is_some() {
            return None;
        }
        if (board.feedback.as_ref()).is_some_and(|feedback| !feedback.is_won) {
            return Some(self.undo_advice(page).to_owned());
        }
        let button = board.button.as_ref()?;
        (board.max_moves == Some(board.moves) && !page.playback.is_playing()).then(|| {
            let moves = noun_for(board.moves, "move");
            format!(
                "You have made your {moves}. Now press \u{201c}{button}\u{201d} to see what happens, or Undo to change your mind."
            )
        })
    }

    /// Advice at a dead end, or for someone who has never played a goal of this kind.
    pub fn coaching(&self, page: &LessonState) -> Option<String> {
        self.dead_end_advice(page)
            .or_else(|| self.beginner_advice(page))
    }

    fn beginner_advice(&self, page: &LessonState) -> Option<String> {
        let board = &self.board;
        let is_playing = page.playback.is_playing();
        if !self.needs_coaching || self.play.is_following() || board.verdict.is_some() {
            return None;
        }
        let button_name = || Some(format!("\u{201c}{}\u{201d}", board.button.as_ref()?));
        let has_outlined_targets = board
            .offers
            .iter()
            .any(|offer| offer.subject != Subject::System);
        Some(match self.goal.kind() {
            Kind::Decide if has_outlined_targets && board.moves == 0 => {
                "Click an answer, or a node outlined in yellow.".to_owned()
            }
            Kind::Break if is_playing => {
                "Watch what happens. Time stops by itself when there is something to decide."
                    .to_owned()
            }
            Kind::Break if board.moves > 0 && !board.offers.is_empty() => format!(
                "Make another move, or press {}. Undo takes you back.",
                button_name()?
            ),
            Kind::Break if board.moves > 0 => format!(
                "Press {} to see what comes of it. Undo takes a move back.",
                button_name()?
            ),
            Kind::Break if has_outlined_targets => {
                "Time waits for you. Click anything outlined in yellow to make a move.".to_owned()
            }
            Kind::Break if board.offers.is_empty() => {
                format!(
                    "Press {}. Time stops again when you can act.",
                    button_name()?
                )
            }
            Kind::Break => format!(
                "Time waits for you. Make a move with a yellow button, or press {}.",
                button_name()?
            ),
            _ => return None,
        })
    }
}
