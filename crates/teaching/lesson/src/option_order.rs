//! The order in which a question's options are shown.
//!
//! The order depends on the options' text and never on which one is right, so a position tells the
//! reader nothing. Saved answers index the options in the order in which the author wrote them.

mod natural;

use faultline_sim::Fingerprint;

use crate::lesson::{Lesson, Step};

impl Lesson {
    /// Puts the steps' options in the order in which they are shown: their natural order if they
    /// have one, and otherwise shuffled, except where the author has said whether to shuffle.
    pub fn arrange_options(&mut self) {
        for step in &mut self.steps {
            let order = shown_order(&step.id, &step.options, step.shuffle);
            let options = order.iter().map(|index| step.options[*index].clone());
            step.options = options.collect();
            step.written_order = order;
            step.answer = step.shown_position(step.answer);
        }
    }
}

impl Step {
    /// The index at which the author wrote the option that is shown at `position`.
    pub fn written_index(&self, position: usize) -> usize {
        let index = self.written_order.get(position);
        index.copied().unwrap_or(position)
    }

    /// The position at which the option that the author wrote at `index` is shown.
    pub fn shown_position(&self, index: usize) -> usize {
        let mut order = self.written_order.iter();
        order.position(|written| *written == index).unwrap_or(index)
    }
}

/// The written indices of a question's options, in the order in which they are shown.
pub fn shown_order(id: &str, options: &[String], shuffle: Option<bool>) -> Vec<usize> {
    let option = |index: &usize| options[*index].as_str();
    let written = 0..options.len();
    let is_fixed = || options.iter().any(|option| natural::fixes_order(option));
    if shuffle.map_or_else(is_fixed, |shuffle| !shuffle) {
        return written.collect();
    }
    let (mut order, mut closing): (Vec<_>, Vec<_>) =
        written.partition(|index| natural::closing_rank(option(index)).is_none());
    let options: Vec<_> = order.iter().map(option).collect();
    let is_natural = shuffle.is_none();
    match natural::amounts(&options).filter(|_| is_natural) {
        Some(amounts) => {
            let mut pairs: Vec<_> = amounts.into_iter().zip(order).collect();
            pairs.sort_by(|a, b| a.0.total_cmp(&b.0));
            order = pairs.into_iter().map(|(_, index)| index).collect();
        }
        None => {
            order.sort_by_key(|index| shuffle_key(id, option(index)));
            if is_natural && options.iter().any(|option| natural::is_yes(option)) {
                order.sort_by_key(|index| natural::verdict_rank(option(index)));
            }
        }
    }
    closing.sort_by_key(|index| natural::closing_rank(option(index)));
    order.extend(closing);
    order
}

/// A new order for reviewing options that were shown in the given order, as indices into `options`.
/// It varies with `turn`. Options that form a scale are reversed, and options that refer to others
/// by their position stay where they are.
pub fn review_order(options: &[String], turn: usize) -> Vec<usize> {
    let mut order: Vec<_> = (0..options.len()).collect();
    if options.len() < 2 || options.iter().any(|option| natural::fixes_order(option)) {
        return order;
    }
    let mut movable: Vec<_> = options.iter().map(String::as_str).collect();
    // "Both" or "neither" sums up the others only if it follows at least two.
    let closing = movable
        .iter()
        .position(|option| natural::closing_rank(option).is_some());
    if let Some(start @ 2..) = closing {
        movable.truncate(start);
    }
    let places = &mut order[..movable.len()];
    if natural::amounts(&movable).is_some() {
        places.reverse();
    } else {
        places.rotate_left(1 + turn % (movable.len() - 1));
    }
    order
}

/// An option's sort key in the shuffle. It ignores the narration, so correcting a step's text
/// does not outdate worksheets that are already printed.
fn shuffle_key(step: &str, option: &str) -> u64 {
    let mut hash = Fingerprint::new();
    hash.text(step);
    hash.text(option);
    hash.value()
}
