//! The values that the − and + buttons beside a number step through.

use faultline_sim::Span;
use faultline_systems::{ParamKind, Value};

/// The round numbers of one decade, in tenths.
const ROUND_STOPS: [u64; 6] = [10, 15, 20, 30, 50, 70];
/// Whole numbers up to this one step by 1.
const MAX_UNIT_STEP_VALUE: u64 = 10;
/// A range whose maximum is at most this steps by 1 throughout. It may be a count of machines,
/// where a single extra one can put a design over its budget.
const SHORT_RANGE_MAX: i64 = 24;

/// The next value up or down; none at the end of the range, or for what is not a number.
pub fn step(kind: &ParamKind, value: Value, is_up: bool) -> Option<Value> {
    let next = match (*kind, value) {
        (ParamKind::Int { min, max, .. }, Value::Int(current)) if max <= SHORT_RANGE_MAX => {
            Value::Int((current + if is_up { 1 } else { -1 }).clamp(min, max))
        }
        (ParamKind::Int { min, max, .. }, Value::Int(current)) => {
            Value::Int((next_stop(current as u64, 1, is_up) as i64).clamp(min, max))
        }
        (
            ParamKind::Float {
                min,
                min_positive,
                max,
                ..
            },
            Value::Float(current),
        ) => {
            let thousandths = next_stop(
                (current * 1e3).round() as u64,
                if max > 10.0 { 1_000 } else { 100 },
                is_up,
            );
            let next = (thousandths as f64 / 1e3).clamp(min, max);
            let is_allowed = next <= 0.0 || next >= min_positive;
            let beyond_gap = if is_up { min_positive } else { 0.0 };
            Value::Float(if is_allowed { next } else { beyond_gap })
        }
        (
            ParamKind::Span {
                min,
                min_positive,
                max,
                ..
            },
            Value::Span(current),
        ) => {
            // Choose the smallest step. A range that starts at zero has no minimum to go by, so its
            // maximum decides.
            let unit = if min != Span::ZERO {
                Span::from_nanos(1)
            } else if max > Span::from_secs(60) {
                Span::from_secs(1)
            } else if max == Span::from_secs(60) && min_positive == Span::ZERO {
                Span::from_millis(100)
            } else {
                Span::from_millis(10)
            };
            let nanos = next_stop(current.as_nanos(), unit.as_nanos(), is_up);
            Value::Span(Span::from_nanos(nanos).clamp(min, max))
        }
        _ => return None,
    };
    (next != value).then_some(next)
}

fn next_stop(current: u64, unit: u64, is_up: bool) -> u64 {
    let round = (0..14).flat_map(|decade| ROUND_STOPS.map(|stop| stop * 10_u64.pow(decade)));
    let mut stops = (0..MAX_UNIT_STEP_VALUE)
        .chain(round)
        .map(|stop| stop.saturating_mul(unit));
    let next = if is_up {
        stops.find(|stop| *stop > current)
    } else {
        stops.rfind(|stop| *stop < current)
    };
    next.unwrap_or(current)
}

#[cfg(test)]
mod tests {
    use faultline_studio::design::Kind;

    use super::*;

    #[test]
    fn every_number_steps_to_both_ends_through_values_that_it_allows() {
        let specs = Kind::ALL.iter().flat_map(|kind| kind.specs());
        for spec in specs
            .filter(|spec| !matches!(spec.kind, ParamKind::Bool { .. } | ParamKind::Choice { .. }))
        {
            for (is_up, end) in [false, true].into_iter().zip(spec.kind.extremes()) {
                let values = std::iter::successors(Some(spec.kind.default_value()), |value| {
                    step(&spec.kind, *value, is_up)
                });
                let values: Vec<_> = values.take(50).collect();
                assert_eq!(values.last(), Some(&end), "{}", spec.name);
                for value in values {
                    assert_eq!(spec.parse(&value.to_string()), Ok(value));
                }
            }
        }
    }

    #[test]
    fn a_period_of_up_to_a_minute_begins_at_a_tenth_of_a_second_unless_it_has_a_minimum() {
        for (system, name, first) in [
            ("gossip", "anti_entropy", 100),
            ("service", "report_every", 10),
        ] {
            let params = faultline_systems::find(system).unwrap().params;
            let spec = params.iter().find(|spec| spec.name == name).unwrap();
            let next = step(&spec.kind, Value::Span(Span::ZERO), true);
            assert_eq!(next, Some(Value::Span(Span::from_millis(first))));
        }
    }

    #[test]
    fn small_counts_step_by_one_and_large_ones_by_round_numbers() {
        assert_eq!(
            [0, 3, 10, 120].map(|now| next_stop(now, 1, true)),
            [1, 4, 15, 150]
        );
        assert_eq!(
            [0, 3, 10, 120].map(|now| next_stop(now, 1, false)),
            [0, 2, 9, 100]
        );
    }
}
