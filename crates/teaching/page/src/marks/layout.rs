//! Positions marks at their times, without overlapping.

/// The left edge of each mark in pixels. `fractions` are the marks' times as fractions of the
/// timeline, and `width` and `mark_width` are the widths of the timeline and of a mark. Marks that
/// are too close are pushed apart, first to the right and then back from the end. If they do not
/// all fit, they share the available width.
pub fn places(fractions: &[f64], width: f64, mark_width: f64) -> Vec<f64> {
    let width = width.max(mark_width);
    let gaps = fractions.len().saturating_sub(1).max(1) as f64;
    let spacing = mark_width.min((width - mark_width) / gaps);
    let mut order: Vec<usize> = (0..fractions.len()).collect();
    order.sort_by(|a, b| fractions[*a].total_cmp(&fractions[*b]));
    let mut places = vec![0.0; fractions.len()];
    let mut min_left = 0.0_f64;
    for &index in &order {
        places[index] = (fractions[index] * width).max(min_left);
        min_left = places[index] + spacing;
    }
    let mut max_left = width - mark_width;
    for &index in order.iter().rev() {
        places[index] = places[index].min(max_left).max(0.0);
        max_left = places[index] - spacing;
    }
    places
}

/// Divides marks, given by their places in rising order, into groups that begin at least `min_distance`
/// pixels from each other. The mark `alone` joins no group.
pub fn groups(places: &[f64], min_distance: f64, alone: Option<usize>) -> Vec<Vec<usize>> {
    let mut groups: Vec<Vec<usize>> = Vec::new();
    for (index, place) in places.iter().enumerate() {
        let can_join = |first: usize| {
            place - places[first] < min_distance && alone != Some(first) && alone != Some(index)
        };
        match groups.last_mut().filter(|group| can_join(group[0])) {
            Some(group) => group.push(index),
            None => groups.push(vec![index]),
        }
    }
    groups
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn marks_stand_at_their_times_where_there_is_room() {
        assert_eq!(places(&[0.1, 0.5], 1000.0, 24.0), [100.0, 500.0]);
        assert_eq!(places(&[], 1000.0, 24.0), Vec::<f64>::new());
    }

    #[test]
    fn simultaneous_marks_do_not_overlap() {
        assert_eq!(
            places(&[0.1, 0.1, 0.1], 1000.0, 24.0),
            [100.0, 124.0, 148.0]
        );
        assert_eq!(
            places(&[0.5, 1.0, 1.0], 1000.0, 24.0),
            [500.0, 952.0, 976.0]
        );
        // A mark that is dragged past another does not overlap it.
        assert_eq!(places(&[0.2, 0.1], 1000.0, 24.0), [200.0, 100.0]);
    }

    #[test]
    fn more_marks_than_there_is_room_for_share_it() {
        let places = places(&[0.0; 100], 1000.0, 24.0);
        assert!(places.windows(2).all(|two| two[0] < two[1]), "{places:?}");
        assert!(places.iter().all(|place| (0.0..=976.0).contains(place)));
    }

    #[test]
    fn close_marks_are_grouped_except_for_the_dragged_one() {
        let places = [0.0, 5.0, 30.0, 50.0, 200.0];
        assert_eq!(
            groups(&places, 40.0, None),
            [vec![0, 1, 2], vec![3], vec![4]]
        );
        assert_eq!(
            groups(&places, 40.0, Some(1)),
            [vec![0], vec![1], vec![2, 3], vec![4]]
        );
        let crowd: Vec<f64> = (0..300).map(f64::from).collect();
        assert_eq!(groups(&crowd, 50.0, None).len(), 6);
    }

    #[test]
    fn a_timeline_of_zero_width_puts_a_mark_at_its_start() {
        assert_eq!(places(&[0.5], 0.0, 24.0), [0.0]);
    }
}
