//! The increments by which a drag or a key moves something in the diagram.

/// The number of drag increments, and of key increments, in a window.
const DRAG_STEPS: u64 = 400;
const KEY_STEPS: u64 = 40;

/// The increment that dragged times snap to, in a window of this length.
pub fn of_drag(window_ns: u64) -> u64 {
    round_down(window_ns / DRAG_STEPS)
}

/// The distance that one key press moves something, in a window of this length.
pub fn of_key(window_ns: u64) -> u64 {
    round_down(window_ns / KEY_STEPS)
}

/// The largest of 1, 2, 5, 10, 20, 50 ... that is no more than `length`.
fn round_down(length: u64) -> u64 {
    let mut decade = 1u64;
    while length / decade >= 10 {
        decade *= 10;
    }
    let factor = match length / decade {
        5.. => 5,
        2.. => 2,
        _ => 1,
    };
    decade * factor
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn steps_are_round() {
        let steps = [0, 1, 4, 5, 19, 20, 999, 5_625_000].map(round_down);
        assert_eq!(steps, [1, 1, 2, 5, 10, 20, 500, 5_000_000]);
        assert_eq!(round_down(u64::MAX), 10_000_000_000_000_000_000);
    }
}
