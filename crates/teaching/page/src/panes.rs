//! What each of several runs side by side is called.

use faultline_run::Panes;
use faultline_session::Session;
use faultline_view::Label;

/// What a pane is called; never empty.
pub fn title(session: &Session, pane: usize) -> Label {
    let own = session.pane(pane);
    let mut others = (0..session.pane_count()).filter(|other| *other != pane);
    let title = match others.any(|other| session.pane(other).title == own.title) {
        // A view is costly to build, but only it knows what an untitled pane is called.
        _ if own.title.is_empty() => session.view(pane).title,
        true if !own.term.is_empty() => format!("{}, {}", own.title, own.term).into(),
        _ => own.title.as_str().into(),
    };
    match title.is_empty() {
        true => "This run".into(),
        false => title,
    }
}

/// What a sentence that starts with a pane's run calls it.
pub fn subject(session: &Session, pane: usize) -> String {
    match session.pane_count() {
        1 => "The run".to_owned(),
        _ => format!("The run \u{201c}{}\u{201d}", title(session, pane)),
    }
}

/// The title of the pane that has a command alone; none if all have it.
pub fn only(session: &Session, id: u64) -> Option<Label> {
    match session.panes_of(id)? {
        Panes::All => None,
        Panes::Only(pane) => Some(title(session, pane)),
    }
}

/// The names of the panes, told apart.
pub fn titles(session: &Session) -> Vec<String> {
    let panes = 0..session.pane_count();
    let plain: Vec<String> = panes.map(|pane| title(session, pane).to_string()).collect();
    let twice = |title: &String| plain.iter().filter(|other| *other == title).count() > 1;
    let told = |(pane, title): (usize, &String)| match twice(title) {
        true => format!("{title} ({})", session.pane_id(pane)),
        false => title.clone(),
    };
    plain.iter().enumerate().map(told).collect()
}
