//! The hand-out or its answer key, which is printed instead of the page.

use std::cell::RefCell;
use std::pin::Pin;
use std::rc::Rc;

use faultline_lesson::goals::Goal;
use faultline_lesson::{Course, Lesson};
use faultline_page::LessonState;
use faultline_page::state::Placement;
use faultline_run::SETTLE_EVENTS;
use faultline_session::Session;
use faultline_session::reader::handout;
use faultline_session::sharing::Address;
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::{story, tools};
use crate::app::el::el;
use crate::app::{dom, prose};
use crate::content::{LoadFailed, fetch};

/// A printable document.
#[derive(Clone, Copy)]
pub enum Paper {
    /// The worksheet, for the class.
    Worksheet,
    /// The answer key, for the instructor.
    Key,
}

/// The pages of an answer key, once its files have loaded.
pub type Key = Pin<Box<dyn Future<Output = Option<Html>>>>;

impl Paper {
    /// Renders the document's pages, or reports that they did not load.
    pub fn prepare(self, state: &LessonState, on_ready: Callback<Option<Html>>) {
        match self {
            Self::Worksheet => on_ready.emit(Some(pages(worksheet(state)))),
            Self::Key => {
                let lesson = match story::parts() {
                    Some(parts) => Rc::new((parts.with_sentences)(state.lesson())),
                    None => state.shared_lesson(),
                };
                let has_goals = !state.content().goal_ids().is_empty();
                let key = async move { (tools::load().await.ok()?.key)(lesson, has_goals).await };
                spawn_local(async move { on_ready.emit(key.await) });
            }
        }
    }
}

/// Shows the worksheet when the reader uses the browser's own Print command. It is written straight
/// into the document, because Yew defers its work after a slow render and printing does not wait.
pub fn listen(state: Rc<RefCell<LessonState>>) -> EventListener {
    EventListener::new(&dom::window(), "beforeprint", move |_| {
        let state = state.borrow();
        let document = dom::document();
        if state.content().placement() != Placement::Guest
            && let Ok(None) = document.query_selector("#app > .paper")
            && let Some(app) = document.get_element_by_id("app")
            && let Ok(paper) = document.create_element("div")
        {
            paper.set_class_name("paper");
            paper.set_inner_html(&worksheet(&state));
            let _ = app.append_child(&paper);
            EventListener::once(&dom::window(), "afterprint", move |_| paper.remove()).forget();
        }
    })
}

fn worksheet(state: &LessonState) -> String {
    if let Some(parts) = story::parts() {
        return (parts.worksheet)(state);
    }
    let lesson = state.lesson();
    let opening = opening(lesson, state.session());
    let session = opening.as_ref().unwrap_or(state.session());
    // A printed address has to be typed, so shorten it by removing the lesson's own HTML file name.
    let page = dom::base_address();
    let site = page.strip_suffix(&format!("{}.html", lesson.slug));
    let site = site.unwrap_or(&page);
    let goals = state.content().goal_ids();
    let sheet = if let Some(annotations) = &lesson.annotations {
        let code = annotations.copy.as_ref().or(lesson.story.as_ref());
        let link = code.map(|code| {
            Address::lesson(&lesson.slug)
                .with_edits(Some(code))
                .on(site)
        });
        handout::edited_worksheet(lesson, session, site, goals, link.as_deref())
    } else {
        handout::worksheet(lesson, session, site, goals)
    };
    sheet + &handout::printed_questions(lesson)
}

pub fn key(lesson: Rc<Lesson>, has_goals: bool) -> Key {
    Box::pin(async move {
        let mut goals = Vec::new();
        if has_goals {
            goals = goals_with_worded_solutions(&lesson.slug).await.ok()?;
        }
        Some(pages(
            handout::key(&lesson, &goals) + &handout::closing_questions(&lesson.questions, true),
        ))
    })
}

async fn goals_with_worded_solutions(slug: &str) -> Result<Vec<Goal>, LoadFailed> {
    let mut goals: Vec<Goal> = fetch(&format!("{slug}.goals.bin")).await?;
    // A site that withholds the solutions has no such file.
    if goals.iter().any(|goal| !goal.solution.is_empty()) {
        let solutions: Vec<(String, Vec<String>)> = fetch(&format!("{slug}.solutions.bin")).await?;
        for (id, words) in solutions {
            if let Some(goal) = goals.iter_mut().find(|goal| goal.id == id) {
                goal.solution = words;
            }
        }
    }
    Ok(goals)
}

fn pages(html: String) -> Html {
    el("div")
        .class("paper")
        .child(prose::trusted_html(html))
        .into()
}

/// A session at the lesson's opening moment, which the worksheet shows because it gives no answer
/// away. `None` if a program would have to run first.
fn opening(lesson: &Lesson, current: &Session) -> Option<Session> {
    let run = Some(lesson.opening.clone()).filter(|run| run.code.is_empty())?;
    let mut session =
        Session::open_among(&[current.system()], &Course::of(lesson.clone()), run).ok()?;
    session.settle(SETTLE_EVENTS);
    Some(session)
}

/// Has the browser print once the page shows what is to be printed.
pub fn print_soon() {
    Timeout::new(50, || drop(dom::window().print())).forget();
}
