//! A slider that stops only at given places, which may be unevenly spaced.

/// The index of the stop after the slider moves from stop `from` to position `to`. A move of one
/// position comes from an arrow key and selects the adjacent stop; a drag snaps to the nearest.
pub fn stop_after_move(positions: &[f32], from: usize, to: f32) -> usize {
    match (to - positions[from]) as i32 {
        1 => (from + 1).min(positions.len() - 1),
        -1 => from.saturating_sub(1),
        _ => nearest(positions, to),
    }
}

/// The index of the nearest of these ascending positions.
pub fn nearest(positions: &[f32], to: f32) -> usize {
    positions
        .windows(2)
        .filter(|pair| pair[0].midpoint(pair[1]) < to)
        .count()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn arrow_keys_reach_the_next_stop_and_a_drag_snaps() {
        let moves = [101.0, 99.0, 110.0, 40.0, 540.0, 560.0];
        let stops = moves.map(|to| stop_after_move(&[0.0, 100.0, 1000.0], 1, to));
        assert_eq!(stops, [2, 0, 1, 0, 1, 2]);
    }
}
