//! Fetching a lesson's goals, and connecting them to the device's storage.

use std::rc::Rc;

use faultline_lesson::goals::Goal;
use faultline_page::goal::{LessonGoals, Records};
use faultline_saved_work::results::GoalResult;
use faultline_saved_work::{Full, Store};
use faultline_session::Session;
use futures_util::future::join;

use super::screen::GoalView;
use crate::app::storage::{self, Local};
use crate::app::{dom, results};
use crate::content::{self, LoadFailed};
use crate::lesson_page::view::LoadedActivity;
use crate::workspace::puzzles;

pub async fn goals(slug: Option<String>) -> Result<LoadedActivity, LoadFailed> {
    Ok(LoadedActivity {
        activity: Box::new(fetch(slug.as_deref()).await?),
        draw: |page| {
            let active = page.state.activity().get::<LessonGoals>()?.active()?;
            Some(GoalView { page, active }.screen())
        },
    })
}

/// Loads the style sheet, and the goals of a lesson that has any.
pub async fn fetch(slug: Option<&str>) -> Result<LessonGoals, LoadFailed> {
    let goals = async {
        match slug {
            Some(slug) => content::fetch::<Vec<Goal>>(&format!("{slug}.goals.bin")).await,
            None => Ok(Vec::new()),
        }
    };
    let (goals, style) = join(goals, content::load_style("goal/style.css")).await;
    style?;
    content::hashes::stop_deferring().await?;
    Ok(LessonGoals::new(goals?, Rc::new(DeviceRecords)))
}

struct DeviceRecords;

impl Records for DeviceRecords {
    fn store(&self) -> &dyn Store {
        &Local
    }

    fn now_ms(&self) -> u64 {
        dom::now_ms()
    }

    fn report(&self, saved: Result<(), Full>) {
        storage::report(saved);
    }

    fn solution(&self, slug: &str, goal: &str) -> Option<String> {
        results::solution(slug, goal)
    }

    fn save_result(&self, slug: &str, goal: &str, result: GoalResult) {
        results::note_goal(slug, goal, result);
    }

    fn save_puzzle(&self, session: &Session) {
        puzzles::keep_best(session);
    }
}
