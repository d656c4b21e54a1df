//! The labels beneath a slider, thinned out until they fit. Lengths are in ems of the labels' font.

use faultline_view::display::{Family, Weight};
use faultline_view::measure;

/// The least space between two labels.
const GAP: f32 = 0.6;

/// The label of one stop.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Tick {
    /// The stop's index.
    pub stop: usize,
    /// The distance of the label's left end from the track's.
    pub left: f32,
    /// The distance of the label's right end from the track's left end.
    pub right: f32,
}

impl Tick {
    fn is_clear_of(&self, other: &Self) -> bool {
        self.right + GAP <= other.left || other.right + GAP <= self.left
    }
}

/// A label's width when it is bold, as the chosen stop's is.
pub fn width(label: &str) -> f32 {
    measure::width(label, 1.0, Weight::Strong, Family::Sans)
}

/// The labels to show beneath a track whose thumb stops half its width from each end. They are evenly
/// spread, and include the `chosen` stop's and then the two ends', as far as those fit.
pub fn thinned(labels: &[String], chosen: Option<usize>, track: f32, thumb: f32) -> Vec<Tick> {
    let last = labels.len().saturating_sub(1);
    let pitch = (track - thumb) / last.max(1) as f32;
    let place = |(stop, label): (usize, &String)| {
        let width = width(label);
        let centred = thumb / 2.0 + pitch * stop as f32 - width / 2.0;
        let left = centred.min(track - width).max(0.0);
        let right = left + width;
        Tick { stop, left, right }
    };
    let all: Vec<Tick> = labels.iter().enumerate().map(place).collect();
    let is_clear = |stride: &usize| {
        let mut pairs = all.iter().zip(&all[*stride..]).step_by(*stride);
        pairs.all(|(tick, next)| tick.is_clear_of(next))
    };
    let stride = (1..last).find(is_clear).unwrap_or(labels.len().max(1));
    let spread = (0..last).step_by(stride);
    let wanted = chosen.into_iter().chain([0, last]).chain(spread);
    let mut shown: Vec<Tick> = Vec::new();
    for tick in wanted.filter_map(|stop| all.get(stop)) {
        let is_on_track = tick.right - tick.left <= track;
        if is_on_track && shown.iter().all(|other| tick.is_clear_of(other)) {
            shown.push(*tick);
        }
    }
    shown.sort_by_key(|tick| tick.stop);
    shown
}

#[cfg(test)]
mod tests {
    use super::*;

    const THUMB: f32 = 1.3;

    #[test]
    fn a_shorter_track_has_fewer_labels() {
        let labels = ["50 ms", "100 ms", "200 ms", "500 ms", "1 s"].map(String::from);
        for (track, chosen, expected) in [
            (30.0, None, &[0, 1, 2, 3, 4][..]),
            (11.0, None, &[0, 2, 4]),
            (11.0, Some(1), &[1, 4]),
            (6.0, None, &[0, 4]),
            (6.0, Some(2), &[2]),
            (0.0, Some(2), &[]),
        ] {
            let ticks = thinned(&labels, chosen, track, THUMB);
            let stops: Vec<usize> = ticks.iter().map(|tick| tick.stop).collect();
            assert_eq!(stops, expected, "{track} em, {chosen:?}");
        }
    }

    #[test]
    fn labels_never_overlap_or_leave_the_track() {
        let words = ["1", "Least connections", "100,000", "2.5 s", "Off"];
        for (count, track) in (0..40).flat_map(|count| (0..60).map(move |track| (count, track))) {
            let labels = (0..count).map(|stop| words[(stop * stop + count) % words.len()]);
            let labels: Vec<String> = labels.map(String::from).collect();
            let chosen = (track % 2 == 1).then_some(track % (count + 1));
            let mut end = 0.0;
            for tick in thinned(&labels, chosen, track as f32, THUMB) {
                assert!(tick.left >= end, "{labels:?} on {track} em");
                end = tick.left + width(&labels[tick.stop]);
            }
            assert!(end <= track as f32 + 0.001, "{labels:?} on {track} em");
        }
    }
}
