//! Reading recorded states and trace entries, for charts and narration.

use faultline_runtime::{States, panels};
use faultline_sim::{Entry, NodeId, Time};
use faultline_view::Tone;
use faultline_view::chart::Stretch;

/// Sentences, each with its time.
pub type Events = Vec<(Time, String)>;

/// Converts the states recorded for one row, such as a node, into a chart's lane of labelled,
/// coloured intervals.
pub fn lane<T: Copy + PartialEq>(
    states: &States<T>,
    row: NodeId,
    now: Time,
    style: impl Fn(T) -> (String, Tone),
) -> Vec<Stretch> {
    let intervals = states.of(row, now).map(|(state, from, to)| {
        let (label, tone) = style(state);
        panels::stretch(from, to, &label, tone)
    });
    intervals.collect()
}

/// The text of the first field of an entry's message, timer or command.
pub fn first_field(entry: &Entry) -> String {
    let mut first = None;
    if let Some(payload) = &entry.payload {
        payload.details(&mut |_, value| _ = first.get_or_insert_with(|| value.to_string()));
    }
    first.unwrap_or_default()
}
