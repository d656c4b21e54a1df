//! Stage directions: the views that each step of a lesson shows.

use faultline_view::arrangement::Shown;
use serde::{Deserialize, Serialize};

/// The name by which a step reveals the program beside the stage.
pub const PROGRAM: &str = "program";

/// A step's stage directions.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct Staging {
    /// The view that the stage shows.
    pub view: Shown,
    /// Whether to show the mechanism rather than the result when only one of them fits.
    pub mechanism_first: bool,
    /// Parts of the mechanism that are hidden before this step.
    pub reveal: Vec<String>,
    /// The id of the pane whose mechanism is shown; empty for the last.
    pub follow: String,
}

impl Staging {
    /// The view to show unless the reader has chosen one. During playback it always includes the
    /// mechanism.
    pub fn shown(&self, has_room_for_both: bool, is_playing: bool) -> Shown {
        match self.view {
            Shown::Mechanism => Shown::Mechanism,
            Shown::Result if !is_playing => Shown::Result,
            _ if has_room_for_both && self.view == Shown::Both => Shown::Both,
            _ if is_playing || self.mechanism_first => Shown::Mechanism,
            _ => Shown::Result,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_mechanism_is_on_the_stage_whenever_time_runs() {
        let both = Shown::Both;
        let mechanism = Shown::Mechanism;
        let result = Shown::Result;
        // Large and at rest, large and playing, small and at rest, small and playing.
        for (view, mechanism_first, expected) in [
            (both, false, [both, both, result, mechanism]),
            (both, true, [both, both, mechanism, mechanism]),
            (mechanism, false, [mechanism; 4]),
            (result, false, [result, mechanism, result, mechanism]),
        ] {
            let staging = Staging {
                view,
                mechanism_first,
                ..Staging::default()
            };
            let cases = [(true, false), (true, true), (false, false), (false, true)];
            let shown = cases.map(|(is_large, playing)| staging.shown(is_large, playing));
            assert_eq!(shown, expected, "{staging:?}");
        }
    }
}
