//! *Break it yourself*: something that must hold, to be broken with as few faults as can be.

use faultline_course::explore::Counterexample;
use faultline_course::puzzle::{Attempt, Puzzle, Puzzles, Tried};
use faultline_course::{Action, Address, Run, Session};
use faultline_sim::FaultKind;
use faultline_systems::PropertyReport;
use yew::Callback;

use super::clock;
use super::intent::{Intent, Workspace};
use crate::app::el::{El, button_of, el};
use crate::app::storage;

fn key(workspace: &Workspace) -> String {
    let name = workspace
        .player
        .read(|session| session.edits().name().to_owned());
    format!("faultline.puzzles.{name}")
}

/// Those of the lesson, and those that searches on this device have found.
pub fn kept(workspace: &Workspace) -> Puzzles {
    let mut puzzles = storage::read(&key(workspace), Puzzles::from_text);
    workspace.player.read(|session| {
        let own = session.lesson().map_or(&[][..], |lesson| &lesson.puzzles);
        for puzzle in own {
            puzzles.add(puzzle.clone(), session.system());
        }
    });
    puzzles
}

/// Keeps the run if it is the reader's best.
pub fn keep(workspace: &Workspace, puzzles: &mut Puzzles) {
    if workspace.player.read(|session| puzzles.keep(session)) {
        save(workspace, puzzles);
    }
    let faults_needed = |tried: &Tried| {
        let player = &workspace.player;
        let attempt = player.read(|session| tried.puzzle.attempt(session))?;
        (attempt.refused.is_none() && attempt.broken.is_some()).then_some(attempt.faults)
    };
    if puzzles.0.iter().any(|tried| tried.best.is_some()) {
        let mut measured = storage::measured(&key(workspace));
        storage::report(measured.confirm_bests(puzzles, &faults_needed));
    }
}

/// Keeps them on the device, with what another tab has kept meanwhile.
fn save(workspace: &Workspace, puzzles: &mut Puzzles) {
    puzzles.merge(storage::read(&key(workspace), Puzzles::from_text));
    storage::write(&key(workspace), &puzzles.to_text());
}

/// Begins a puzzle.
pub fn begin(workspace: &Workspace, puzzles: &mut Puzzles, index: usize) {
    act(workspace, puzzles.0[index].puzzle.start());
    puzzles.0[index].begun = true;
    save(workspace, puzzles);
}

/// Puts on the timeline what a search has found in a pane's run, and makes a puzzle of it.
pub fn show_answer(
    workspace: &Workspace,
    puzzles: &mut Puzzles,
    pane: usize,
    found: &Counterexample,
    faults: Vec<FaultKind>,
) {
    let (par, info) = workspace
        .player
        .read(|session| (session.disturbed(pane, found), session.system()));
    match info.protocol {
        Some(_) => replay_ending(workspace, par.clone()),
        None => act(workspace, par.clone()),
    }
    if par.fault_count() > 0 {
        let property = found.property.clone();
        let puzzle = Puzzle {
            property,
            faults,
            par,
        };
        puzzles.add(puzzle, info);
    }
    // What stands on the timeline now is not the learner's.
    puzzles.0.iter_mut().for_each(|one| one.begun = false);
    save(workspace, puzzles);
}

fn act(workspace: &Workspace, run: Run) {
    workspace.intend(Intent::Act(Box::new(Action {
        code: run.code.clone(),
        run: Some(run),
        ..Action::default()
    })));
}

/// Plays the seconds that lead up to a run's cursor, so that the learner sees the violation happen.
fn replay_ending(workspace: &Workspace, run: Run) {
    const LEAD_UP_NS: u64 = 2_000_000_000;
    let from = run.at.saturating_sub(LEAD_UP_NS);
    workspace.intend(Intent::Act(Box::new(Action {
        code: run.code.clone(),
        from: format!("{from}ns"),
        play: format!("{}ns", run.at - from),
        run: Some(run),
        ..Action::default()
    })));
}

/// The puzzles; none if there are none. `rules` say what their properties are.
pub fn show(
    workspace: &Workspace,
    puzzles: &Puzzles,
    rules: &[PropertyReport],
    on_begin: &Callback<usize>,
) -> Option<El> {
    let one = |(index, tried): (usize, &Tried)| {
        let puzzle = &tried.puzzle;
        let rule = rules.iter().find(|rule| rule.name == puzzle.property);
        let kinds: Vec<_> = puzzle.faults.iter().map(|kind| kind.text()).collect();
        let allowed = format!(
            "Violate this invariant. Allowed faults: {}. Par (the search's best): {}.",
            kinds.join(", "),
            faults(puzzle.par())
        );
        let attempt = workspace.player.read(|session| puzzle.attempt(session));
        let cut = (attempt.is_some() && puzzle.faults.contains(&FaultKind::Partition)).then(|| {
            button_of("btn", "Partition\u{2026}")
                .on_click(workspace.on_intent.reform(|_| Intent::Cut(true)))
        });
        let status = attempt.map(|attempt| {
            el("p")
                .class("attempt")
                .set("role", "status")
                .text(words(&attempt, tried))
        });
        let best = tried.best.as_ref().and_then(|best| {
            let system = workspace.player.read(Session::system);
            let address = Address::of_run(&best.with_all_params(system), false)
                .ok()?
                .to_string();
            let link = el("a").set("href", address);
            let link = link.text(faults(best.fault_count()));
            let is_older = !storage::measured(&key(workspace)).has_best(tried);
            let older = is_older.then(|| el("span").text(", in an earlier version of the course"));
            Some(el("span").text("Your best: ").child(link).child_some(older))
        });
        let begin = button_of("btn", "Start").on_click(on_begin.reform(move |_| index));
        el("li")
            .set("data-puzzle", puzzle.property.clone())
            .child(
                el("p")
                    .class("rule")
                    .text(rule.map_or("", |rule| rule.text)),
            )
            .child(el("p").text(allowed))
            .child_some(status)
            .child(
                el("div")
                    .class("row")
                    .child(begin)
                    .child_some(cut)
                    .child_some(best),
            )
    };
    (!puzzles.0.is_empty()).then(|| {
        el("section")
            .class("puzzles")
            .set("aria-labelledby", "puzzles-title")
            .child(el("h2").id("puzzles-title").text("Break it yourself"))
            .child(el("ul").children(puzzles.0.iter().enumerate().map(one)))
    })
}

fn faults(count: usize) -> String {
    match count {
        1 => "1 fault".to_owned(),
        count => format!("{count} faults"),
    }
}

fn words(attempt: &Attempt, tried: &Tried) -> String {
    let count = faults(attempt.faults);
    match attempt {
        Attempt {
            refused: Some(text),
            ..
        } => format!(
            "This puzzle does not allow \u{201c}{text}\u{201d}. Remove it from the timeline."
        ),
        Attempt { broken: None, .. } => {
            format!("The invariant still holds with {count}. Add a fault, or keep playing.")
        }
        Attempt {
            broken: Some(at),
            faults,
            ..
        } => {
            let at = clock::short(at.as_nanos());
            let verdict = match faults.cmp(&tried.puzzle.par()) {
                _ if !tried.begun => "press Start to try it yourself.",
                std::cmp::Ordering::Less => "you beat the search!",
                std::cmp::Ordering::Equal => "you matched the search!",
                std::cmp::Ordering::Greater => "it can be done with fewer.",
            };
            format!("Violated at {at} with {count}: {verdict}")
        }
    }
}
