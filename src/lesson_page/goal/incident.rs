//! The markup of an incident's console.

mod cards;
mod debrief;
mod evidence;
mod graphs;
mod recorder;
mod screen;

use faultline_page::incident::IncidentConsole;
use futures_util::future::join3;
use yew::Callback;

use super::load;
use super::screen::GoalView;
use crate::content::{self, LoadFailed};
use crate::lesson_page::view::{LoadedActivity, PageView, Screen};
use recorder::WorkerRecorder;
use screen::ConsoleView;

pub async fn load(slug: String, wake: Callback<()>) -> Result<LoadedActivity, LoadFailed> {
    let (goals, incident, style) = join3(
        load::fetch(Some(&slug)),
        content::fetch(&format!("{slug}.incident.bin")),
        content::load_style("goal/incident.css"),
    )
    .await;
    style?;
    let recorder = Box::new(WorkerRecorder::new(wake));
    Ok(LoadedActivity {
        activity: Box::new(IncidentConsole::new(&slug, incident?, goals?, recorder)),
        draw,
    })
}

fn draw(page: &PageView) -> Option<Screen> {
    let console = page.state.activity().get::<IncidentConsole>()?;
    Some(match console.challenge() {
        Some(active) => GoalView { page, active }.screen(),
        None => ConsoleView::new(console, page).screen(),
    })
}
