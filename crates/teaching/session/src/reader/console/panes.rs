//! Keeps the terminal's answers and the panes on the stage consistent.

use faultline_run::{Pane, Run, RunError};
use faultline_systems::Lab;

use crate::Session;

/// The pane that scripts read. If there are several it is the last, because by convention that is
/// the one with the correct behaviour.
pub fn shown(session: &Session) -> usize {
    session.pane_count() - 1
}

pub fn lab(session: &Session) -> &Lab {
    session.lab(shown(session))
}

fn title(session: &Session, pane: usize) -> String {
    let [title, term] = session.pane_title(pane);
    match (&*title, &*term) {
        ("", _) => session.pane_id(pane).to_owned(),
        (_, "") => title.to_string(),
        _ => format!("{title}, {term}"),
    }
}

/// One answer if all panes agree; otherwise each pane's answer under its title.
pub fn each(session: &Session, answer: impl Fn(&Lab) -> Option<String>) -> Option<String> {
    let answers = (0..session.pane_count()).map(|pane| answer(session.lab(pane)));
    let mut answers: Vec<String> = answers.collect::<Option<_>>()?;
    if answers.iter().all(|answer| *answer == answers[0]) {
        return answers.pop();
    }
    for (pane, answer) in answers.iter_mut().enumerate() {
        *answer = format!("[{}]\n{answer}", title(session, pane));
    }
    Some(answers.join("\n"))
}

/// The text output of all panes.
pub fn texts(session: &Session) -> String {
    let texts = (0..session.pane_count()).map(|pane| session.lab(pane).text());
    texts.collect::<Vec<_>>().join("\n").trim_end().to_owned()
}

/// Says which pane a script reads. Closes the others if the script overrides a parameter that
/// tells them apart, because their titles would no longer be true.
pub fn focus(session: &mut Session, overrides: &[&str]) -> Result<String, RunError> {
    let pane = shown(session);
    let differs = |name: &&str| {
        let value = |pane| session.lab(pane).values().get(name);
        (0..pane).any(|other| value(other) != value(pane))
    };
    if overrides.iter().any(differs) {
        session.keep(pane)?;
        return Ok("The stage now shows one cluster, which your commands configure.".into());
    }
    Ok(match pane {
        0 => String::new(),
        _ => format!("[{}]", title(session, pane)),
    })
}

/// Replaces the run with a finished experiment that has one pane per value. The learner's program
/// stays, and the change can be undone.
pub fn stage(session: &mut Session, param: &str, values: &[&str]) -> Result<String, RunError> {
    let set = |value: &str| vec![(param.to_owned(), value.to_owned())];
    let pane = |value: &&str| Pane {
        id: (*value).to_owned(),
        set: set(value),
        ..Pane::default()
    };
    let (params, panes) = match values {
        [only] => (set(only), Vec::new()),
        _ => (Vec::new(), values.iter().map(pane).collect()),
    };
    session.go_to(&Run {
        params,
        panes,
        commands: Vec::new(),
        at: session.system().duration.as_nanos(),
        steps: 0,
        ..session.edits()
    })?;
    Ok("This script runs its own experiment, which is now on the stage.".into())
}
