//! Several runs side by side: what each is called, and how the figures of two differ.

use faultline_run::Panes;
use faultline_session::{Difference, Session};
use faultline_systems::MetricValue;
use faultline_view::Label;

use crate::app::el::{El, el};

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

/// Metrics of both panes, with how much more B has.
pub fn table(session: &Session, differences: &[Difference]) -> El {
    let panes = [0, 1].map(|pane| session.pane_id(pane).to_owned());
    let head = |text: &'static str| el("th").set("scope", "col").text(text);
    let heads = el("tr")
        .child(el("td"))
        .children(["As it was", "Changed", "Difference"].map(head));
    el("table")
        .class("measured differences")
        .set("aria-labelledby", "measured-title")
        .child(el("thead").child(heads))
        .child(el("tbody").children(differences.iter().map(|one| row(one, &panes))))
}

fn row(difference: &Difference, panes: &[String; 2]) -> El {
    let Difference { name, unit, .. } = difference;
    let value = |pane: usize, value: &Option<MetricValue>| {
        let text = value.as_ref().map_or_else(|| "\u{2013}".to_owned(), text);
        el("td")
            .set("data-pane", panes[pane].clone())
            .set("data-metric", name.to_string())
            .text(text)
    };
    let differs = difference.first != difference.second;
    let by = match &difference.by {
        Some(by) if differs => signed(by),
        _ if difference.first.is_none() => "changed run only".to_owned(),
        _ if difference.second.is_none() => "original only".to_owned(),
        _ if differs => "differs".to_owned(),
        _ => "=".to_owned(),
    };
    let unit = (differs && difference.by.is_some() && !unit.is_empty())
        .then(|| el("span").class("unit").text(format!(" {unit}")));
    el("tr")
        .class_if("", differs, "differs")
        .child(
            el("th")
                .set("scope", "row")
                .text(name.replace(['_', '.'], " ")),
        )
        .child(value(0, &difference.first))
        .child(value(1, &difference.second))
        .child(
            el("td")
                .set("data-difference", name.to_string())
                .text(by)
                .child_some(unit),
        )
}

/// A value for a narrow column: large measures to one decimal place, small ones to three.
fn text(value: &MetricValue) -> String {
    match value {
        MetricValue::Int(count) => count.to_string(),
        MetricValue::Float(measure) => {
            let places = if measure.abs() < 100.0 { 3 } else { 1 };
            let text = format!("{measure:.places$}");
            if text.contains('.') {
                text.trim_end_matches('0').trim_end_matches('.').to_owned()
            } else {
                text
            }
        }
        MetricValue::Text(text) => text.to_string(),
    }
}

/// With its sign, the minus as long as the plus.
fn signed(value: &MetricValue) -> String {
    let text = text(value);
    match text.strip_prefix('-') {
        Some(size) => format!("\u{2212}{size}"),
        None => format!("+{text}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn differences_have_their_sign_and_fit_a_narrow_column() {
        assert_eq!(signed(&MetricValue::Int(3)), "+3");
        assert_eq!(signed(&MetricValue::Int(-12)), "\u{2212}12");
        assert_eq!(signed(&MetricValue::Float(-0.25)), "\u{2212}0.25");
        assert_eq!(text(&MetricValue::Float(4286.482)), "4286.5");
        assert_eq!(text(&MetricValue::Float(1.0 / 3.0)), "0.333");
        assert_eq!(text(&MetricValue::Float(200.0)), "200");
    }
}
