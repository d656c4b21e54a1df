//! A site that is served while it is built: a script in each open page long-polls for updates,
//! shows the build's progress, and reloads the page when there is a new version.
//!
//! The server starts before the build does. The page's workers wait for the Python engine to be
//! built (see `static/code/build.js`), so the page need not reload when it is ready.

mod cargo;
mod step;
#[cfg(test)]
mod tests;

use std::convert::Infallible;
use std::fmt::Display;
use std::io::{self, IsTerminal as _};
use std::panic::resume_unwind;
use std::process::{Command, ExitStatus};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::sync::{Condvar, Mutex, MutexGuard, PoisonError};
use std::thread;
use std::time::{Duration, Instant, UNIX_EPOCH};

use serde_json::json;

use crate::http::Found;
use crate::{INDEX, address_of};
use cargo::{Line, Problems};
use step::Step;

/// The address and content of the script that follows the build, and likewise of its style sheet.
const SCRIPT: (&str, &str) = ("live.js", include_str!("live/follow.js"));
const STYLE: (&str, &str) = ("live.css", include_str!("live/style.css"));
/// The module that the script imports.
const DOM: &str = include_str!("../../../../static/shared/dom.js");
/// The path that the script polls for updates, and how long a poll waits for one.
const POLL: (&str, Duration) = ("news", Duration::from_secs(25));

/// The step that makes an article on demand, and how long that may take before a page shows it.
const ARTICLE_STEP: &str = "Running the article's simulations";
const STATUS_DELAY: Duration = Duration::from_millis(400);

/// The page served in place of one that has not been built yet.
const PROGRESS_PAGE: &str = include_str!("live/progress.html");

/// The script as one module, because it runs before the site has any files.
fn script() -> String {
    let lines = DOM.lines().chain(SCRIPT.1.lines());
    let code = lines.filter(|line| !line.starts_with("import "));
    code.flat_map(|line| [line, "\n"]).collect()
}

/// The state of the build, which the open pages follow.
#[derive(Default)]
pub struct Live {
    state: Mutex<State>,
    changed: Condvar,
}

#[derive(Default)]
struct State {
    /// The number of updates so far.
    news: u64,
    /// The site's version, or 0 until there is a site. An open page with another version reloads
    /// itself.
    version: u64,
    /// The problem with the site; empty if there is none.
    message: String,
    steps: Vec<Step>,
    /// When the current build began.
    begun: Option<Instant>,
}

impl Live {
    /// Shows a problem in the open pages; an empty message removes the last.
    pub fn say(&self, message: String) {
        self.update(|state| state.message = message);
    }

    /// Announces a new version of the site. The first call says that there is one at all.
    pub fn reload(&self) {
        // Derive the version from the clock, so that a page left open never matches a restarted
        // server's.
        let now = UNIX_EPOCH.elapsed().unwrap_or_default().as_millis() as u64;
        self.update(|state| state.version = now.max(state.version + 1));
    }

    /// Lists steps as still to be done. A step keeps the place at which it was first named.
    pub fn plan(&self, steps: &[&str]) {
        self.update(|state| steps.iter().for_each(|name| state.schedule(name).reset()));
    }

    /// Withholds the files whose names have these prefixes whenever a step is not done.
    ///
    /// Meanwhile a page shows the progress, a JSON file reads `{"build":"waiting"}` or
    /// `{"build":"failed"}`, and any other file is not found.
    pub fn withhold(&self, step: &str, prefixes: &'static [&'static str]) {
        self.update(|state| state.step(step).products = prefixes);
    }

    /// Does a step of the build, and shows how it goes. Steps may run at once, a thread each.
    pub fn step<T, E: Display>(
        &self,
        name: &str,
        work: impl FnOnce() -> Result<T, E>,
    ) -> Result<T, E> {
        self.update(|state| state.schedule(name).begin());
        let result = work();
        let error = result.as_ref().err().map(|why| format!("{why:#}"));
        self.update(|state| state.step(name).end(error));
        result
    }

    /// Makes a file that a page has requested. A browser keeps showing the old page until an
    /// article arrives, so if that takes noticeably long, the open pages show a status message.
    pub fn making<T: Send>(&self, name: &str, work: impl FnOnce() -> T + Send) -> T {
        // Only articles need a status message; the stage shows its own while it waits for a tape.
        if !name.ends_with(INDEX) {
            return work();
        }
        thread::scope(|scope| {
            let (working, ended) = mpsc::channel::<()>();
            let worker = scope.spawn(move || {
                let _working = working;
                work()
            });
            if ended.recv_timeout(STATUS_DELAY) == Err(RecvTimeoutError::Timeout) {
                // The wait ends with an error when the worker drops its end of the channel.
                let Ok::<_, Infallible>(_) = self.step(ARTICLE_STEP, || Ok(ended.recv()));
            }
            worker.join().unwrap_or_else(|panic| resume_unwind(panic))
        })
    }

    /// Runs a command within a step, which shows its errors and the progress of any cargo that it
    /// starts. What it writes to standard error still reaches ours.
    pub fn run(&self, command: &mut Command) -> io::Result<ExitStatus> {
        let is_terminal = io::stderr().is_terminal();
        let mut problems = Problems::default();
        let status = cargo::run(command, is_terminal, |raw, line| {
            let is_shown = match line {
                Line::Bar(count) => {
                    self.update_own_step(|step| step.count = count);
                    is_terminal && self.state().has_terminal()
                }
                Line::Text(text) => {
                    problems.note(&text);
                    true
                }
            };
            if is_shown {
                cargo::echo(raw, is_terminal);
            }
        })?;
        self.update_own_step(|step| {
            step.count = None;
            if !status.success() {
                step.output = problems.text();
            }
        });
        Ok(status)
    }

    /// Answers a request for a path and query, given the site's files by name.
    pub fn answer(&self, target: &str, file: impl Fn(&str) -> Option<Vec<u8>>) -> Option<Found> {
        let (path, query) = target.split_once('?').unwrap_or((target, ""));
        let name = address_of(path.trim_start_matches('/'));
        let (version, withheld) = {
            let state = self.state();
            (state.version, state.withheld(name))
        };
        let (name, content) = match (name, withheld) {
            _ if name == POLL.0 => ("news.json", self.news(query.parse().unwrap_or(0))),
            _ if name == SCRIPT.0 => (name, script().into()),
            _ if name == STYLE.0 => (name, STYLE.1.into()),
            _ if name == crate::room::JOIN => (INDEX, crate::room::REDIRECT.into()),
            (_, None) if is_folder(name) || crate::lesson_page::is_page(name) => {
                let index = if is_folder(name) { INDEX } else { "" };
                let mut html = file(&format!("{name}{index}"))?;
                // Appending works because browsers move a trailing script to the end of the body.
                let source = format!("{}{}?version={version}", root_of(name), SCRIPT.0);
                html.extend(format!("<script type=\"module\" src=\"{source}\"></script>").bytes());
                (INDEX, html)
            }
            (_, None) => (name, file(name)?),
            _ if is_folder(name) || name.ends_with(".html") => (
                INDEX,
                PROGRESS_PAGE.replace("{root}", &root_of(name)).into(),
            ),
            (_, Some(why)) if name.ends_with(".json") => {
                (name, json!({ "build": why }).to_string().into())
            }
            _ => return None,
        };
        Some((name.to_owned(), content))
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn update(&self, change: impl FnOnce(&mut State)) {
        let mut state = self.state();
        change(&mut state);
        state.news += 1;
        drop(state);
        self.changed.notify_all();
    }

    fn update_own_step(&self, change: impl FnOnce(&mut Step)) {
        self.update(|state| {
            if let Some(step) = state.steps.iter_mut().rfind(|step| step.runs_here()) {
                change(step);
            }
        });
    }

    /// The current state as JSON, for a page that has seen `known` updates. If the page is up to
    /// date, this waits for another update or the timeout.
    fn news(&self, known: u64) -> Vec<u8> {
        let is_old = |state: &mut State| known == state.news && known > 0;
        let waited = self
            .changed
            .wait_timeout_while(self.state(), POLL.1, is_old);
        let (state, _) = waited.unwrap_or_else(PoisonError::into_inner);
        let news = json!({
            "news": state.news,
            "version": state.version,
            "message": state.message,
            "seconds": state.begun.map_or(0.0, |begun| begun.elapsed().as_secs_f64()),
            "steps": state.steps.iter().map(Step::news).collect::<Vec<_>>(),
        });
        news.to_string().into_bytes()
    }
}

impl State {
    fn step(&mut self, name: &str) -> &mut Step {
        let place = self.steps.iter().position(|step| step.name == name);
        let place = place.unwrap_or_else(|| {
            self.steps.push(Step::new(name));
            self.steps.len() - 1
        });
        &mut self.steps[place]
    }

    /// Returns the step of this name, which is about to run. Starts the build's timer, unless a
    /// build is under way.
    fn schedule(&mut self, name: &str) -> &mut Step {
        if self.begun.is_none() || self.steps.iter().all(Step::is_over) {
            self.begun = Some(Instant::now());
        }
        self.step(name)
    }

    /// Why a file is not served yet. The copy on disk may be stale or half written.
    fn withheld(&self, name: &str) -> Option<&'static str> {
        let by_step = self.steps.iter().find_map(|step| step.withholds(name));
        by_step.or((self.version == 0).then_some(step::WAITING))
    }

    /// Whether this thread may draw its progress bar. The terminal shows only one: that of the
    /// earliest running step.
    fn has_terminal(&self) -> bool {
        let earliest = self.steps.iter().find(|step| step.is_running());
        earliest.is_none_or(Step::runs_here)
    }
}

/// A duration in words, such as "8 min 20 s".
pub fn spoken(time: Duration) -> String {
    match time.as_secs() {
        seconds @ 60.. => format!("{} min {} s", seconds / 60, seconds % 60),
        seconds @ 10.. => format!("{seconds} s"),
        _ => format!("{:.1} s", time.as_secs_f64()),
    }
}

fn is_folder(name: &str) -> bool {
    name.is_empty() || name.ends_with('/')
}

/// The relative path from a page to the site's root.
fn root_of(page: &str) -> String {
    "../".repeat(page.matches('/').count())
}
