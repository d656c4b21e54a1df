//! Delays a tuning goal's verdict. The test is judged at once, but the verdict is shown only after
//! the stage has played the run that it quotes.

use faultline_lesson::goals::{Board, Kind, Mark};
use faultline_sim::Time;

use super::ActiveGoal;
use crate::LessonState;

impl ActiveGoal {
    /// Plays up to the time that the checker has asked for.
    pub(super) fn play_to(&mut self, page: &mut LessonState, destination: Time) {
        if self.goal.kind() == Kind::Tune {
            if page.environment.reduces_motion {
                return page.playback.seek(destination);
            }
            self.verdict_at = Some(destination.min(page.session().end()));
        }
        page.playback.play_until(destination);
    }

    /// Keeps a test's results off the board until the cursor has reached them once.
    pub(super) fn withhold_verdict(&mut self, page: &LessonState, board: &mut Board) {
        self.verdict_at
            .take_if(|at| board.verdict.is_none() || page.session().now() >= *at);
        if self.verdict_at.is_some() {
            hide_results(board);
        }
    }
}

/// Removes the verdict from the board, with the marks and figures that would reveal it.
pub(super) fn hide_results(board: &mut Board) {
    if board.verdict.take().is_none() {
        return;
    }
    board.caption = Some("Testing. This is one of the runs.".to_owned());
    for line in &mut board.checklist {
        line.mark = Mark::Open;
        line.shows.clear();
    }
    if let (Some(chart), Some(dial)) = (&mut board.chart, board.dials.first()) {
        chart.points[dial.chosen] = None;
    }
}
