//! The rows of the table of metrics. It shows only the first few that match the reader's search,
//! because a table of thousands would slow every frame and could not be read.

use faultline_session::Session;
use faultline_systems::{MetricValue, Metrics};
use faultline_view::Label;

/// The most rows.
pub const ROWS_MAX: usize = 64;

/// A metric, with its value in every pane.
pub struct Measure {
    /// Its public name.
    pub name: Label,
    /// Its unit.
    pub unit: &'static str,
    /// One sentence.
    pub help: &'static str,
    /// Its value as text, per pane; none where a pane does not have it.
    pub values: Vec<Option<String>>,
}

/// The rows to show, with the number of matches and the total.
pub struct Rows<R> {
    /// Those to show: at most [`ROWS_MAX`].
    pub rows: Vec<R>,
    /// How many match the search.
    pub found: usize,
    /// How many there are, matching or not.
    pub all: usize,
}

/// Splits the reader's search into lower-case words.
pub fn words(text: &str) -> Vec<String> {
    let words = text.split(|letter: char| !letter.is_alphanumeric());
    let words = words.filter(|word| !word.is_empty());
    words.map(str::to_lowercase).collect()
}

/// Whether each word begins a part of the name: "node 7" finds `node.7.active`.
fn matches_words(name: &str, words: &[String]) -> bool {
    let begins = |word: &String| {
        let mut parts = name.split(['.', '_']);
        parts.any(|part| part.to_lowercase().starts_with(word.as_str()))
    };
    words.iter().all(begins)
}

/// The first [`ROWS_MAX`] rows whose names match the words.
pub fn chosen<R>(all: Vec<R>, name: impl Fn(&R) -> &str, words: &[String]) -> Rows<R> {
    let mut rows = Rows {
        rows: Vec::new(),
        found: 0,
        all: all.len(),
    };
    for row in all {
        if matches_words(name(&row), words) {
            rows.found += 1;
            if rows.rows.len() < ROWS_MAX {
                rows.rows.push(row);
            }
        }
    }
    rows
}

/// The metrics of a session that have these words, with every pane's value.
pub fn measures(session: &Session, words: &[String]) -> Rows<Measure> {
    let panes = 0..session.pane_count();
    let metrics: Vec<Metrics> = panes.map(|pane| session.lab(pane).metrics()).collect();
    let mut names: Vec<(usize, &Label)> = Vec::new();
    for (pane, pane_metrics) in metrics.iter().enumerate() {
        for (index, (name, _)) in pane_metrics.iter().enumerate() {
            let known = |earlier| value(earlier, index, name).is_some();
            if !metrics[..pane].iter().any(known) {
                names.push((index, name));
            }
        }
    }
    let Rows { rows, found, all } = chosen(names, |(_, name)| name, words);
    let specs = session.system().metrics;
    let measure = |(index, name): (usize, &Label)| {
        let spec = specs.iter().find(|spec| spec.describes(name));
        let values = metrics
            .iter()
            .map(|pane_metrics| value(pane_metrics, index, name).map(text));
        Measure {
            unit: spec.map_or("", |spec| spec.unit),
            help: spec.map_or("", |spec| spec.help),
            values: values.collect(),
            name: name.clone(),
        }
    };
    Rows {
        rows: rows.into_iter().map(measure).collect(),
        found,
        all,
    }
}

/// Finds a metric by name. It tries `index` first, because most have the same index in every pane.
fn value<'a>(metrics: &'a Metrics, index: usize, name: &Label) -> Option<&'a MetricValue> {
    let here = metrics.get(index).filter(|(other, _)| other == name);
    let found = here.or_else(|| metrics.iter().find(|(other, _)| other == name));
    found.map(|(_, value)| value)
}

/// Formats a value, with at most three decimal places.
fn text(value: &MetricValue) -> String {
    match value {
        MetricValue::Int(count) => count.to_string(),
        MetricValue::Float(measure) => {
            let text = format!("{measure:.3}");
            text.trim_end_matches('0').trim_end_matches('.').to_owned()
        }
        MetricValue::Text(text) => text.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_are_shortened_for_reading() {
        assert_eq!(text(&MetricValue::Float(74.6)), "74.6");
        assert_eq!(text(&MetricValue::Float(75.0)), "75");
        assert_eq!(text(&MetricValue::Float(1.0 / 3.0)), "0.333");
        assert_eq!(text(&MetricValue::Int(-3)), "-3");
        assert_eq!(text(&MetricValue::Text("B".into())), "B");
    }

    #[test]
    fn a_figure_is_found_by_the_beginnings_of_its_words() {
        let found = |name, typed| matches_words(name, &words(typed));
        assert!(found("node.7.share_percent", ""));
        assert!(found("node.7.share_percent", "node 7"));
        assert!(found("node.7.share_percent", "Share, 7"));
        assert!(found("node.70.active", "7 act"));
        assert!(!found("node.17.active", "7"));
        assert!(!found("requests_sent", "node"));
    }

    #[test]
    fn only_the_first_matches_are_shown_but_all_are_counted() {
        let all: Vec<String> = (1..=1000)
            .map(|node| format!("node.{node}.active"))
            .collect();
        let rows = chosen(all, |name| name, &words("node 9"));
        assert_eq!(rows.rows[0], "node.9.active");
        assert_eq!((rows.rows.len(), rows.found, rows.all), (64, 111, 1000));
    }
}
