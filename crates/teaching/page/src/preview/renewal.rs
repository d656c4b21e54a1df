//! When the editor replaces its preview's frame.
//!
//! A page holds its lesson by a `'static` reference, so each edit leaves a lesson behind in the
//! frame's memory, which is freed only with the frame. A spare one loads out of sight, and takes
//! over at an edit, because that resets the stage anyway.

/// The edits that a frame takes before its successor starts loading.
const EDITS_PER_FRAME: u32 = 250;

/// Counts the edits that the frames have been sent.
#[derive(Debug, Default)]
pub struct Renewal {
    /// Since the visible frame began loading.
    edits: u32,
}

impl Renewal {
    /// Whether there should be a spare frame.
    pub fn wants_spare(&self) -> bool {
        self.edits >= EDITS_PER_FRAME
    }

    /// Notes an edit, and returns whether the spare frame takes over now. One that is slow to load
    /// does so eventually, or there would be no bound.
    pub fn edit(&mut self, is_spare_ready: bool) -> bool {
        let takes_over = self.wants_spare() && is_spare_ready || self.edits >= 2 * EDITS_PER_FRAME;
        if takes_over {
            self.edits -= EDITS_PER_FRAME;
        }
        self.edits += 1;
        takes_over
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_frame_takes_more_than_a_fixed_number_of_edits() {
        for (edits_to_load, most) in [(0, 250), (20, 270), (u32::MAX, 500)] {
            let mut renewal = Renewal::default();
            let (mut visible, mut spare, mut peak) = (0, None, 0);
            for _ in 0..5_000 {
                if renewal.edit(spare.is_some_and(|edits| edits >= edits_to_load)) {
                    visible = spare.take().unwrap();
                }
                visible += 1;
                spare = renewal
                    .wants_spare()
                    .then(|| spare.map_or(0, |edits| edits + 1));
                peak = peak.max(visible);
            }
            assert_eq!(peak, most);
        }
    }
}
