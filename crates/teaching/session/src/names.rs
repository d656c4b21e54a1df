//! The names of runs that are shown side by side.

use faultline_run::MAX_PANES;
use faultline_view::Label;

use crate::Session;

/// A pane's title; never empty, and never the same as another's.
pub fn title(session: &Session, pane: usize) -> Label {
    let title_and_term = |pane: usize| match session.pane_title(pane) {
        // A view is costly to build, but only it knows what an untitled pane is called.
        [title, _] if title.is_empty() && session.pane_count() > 1 => {
            let view = session.view(pane);
            [view.title, view.term]
        }
        given => given,
    };
    let [title, term] = title_and_term(pane);
    let others = (0..session.pane_count()).filter(|other| *other != pane);
    let same_titled: Vec<_> = others
        .map(title_and_term)
        .filter(|other| other[0] == title)
        .collect();
    if title.is_empty() {
        "This run".into()
    } else if same_titled.iter().any(|other| other[1] == term) {
        format!("{title} ({} run)", ordinal(pane).to_lowercase()).into()
    } else if same_titled.is_empty() || term.is_empty() {
        title
    } else {
        format!("{title}, {term}").into()
    }
}

/// A pane's position as an ordinal, which is true whether the runs are side by side, stacked or
/// behind tabs.
pub fn ordinal(pane: usize) -> &'static str {
    const ORDINALS: [&str; MAX_PANES] = ["First", "Second", "Third"];
    ORDINALS[pane]
}

/// The names of the panes.
pub fn titles(session: &Session) -> Vec<String> {
    let panes = 0..session.pane_count();
    panes.map(|pane| title(session, pane).to_string()).collect()
}
