//! The time of day in an incident, which may pass faster than the simulation's.

use faultline_sim::{Span, Time};
use serde::{Deserialize, Serialize};

const MINUTE: u64 = 60;
const HOUR: u64 = 60 * MINUTE;
const DAY: u64 = 24 * HOUR;
/// The distances between an axis's ticks that look round on a clock.
const TICK_STEPS: [u64; 18] = [
    1,
    2,
    5,
    10,
    15,
    30,
    MINUTE,
    2 * MINUTE,
    5 * MINUTE,
    10 * MINUTE,
    15 * MINUTE,
    30 * MINUTE,
    HOUR,
    2 * HOUR,
    3 * HOUR,
    6 * HOUR,
    12 * HOUR,
    DAY,
];
const MAX_TICKS: u64 = 5;

/// Turns simulated time into the time of day.
#[derive(Clone, Copy, Debug, Deserialize, PartialEq, Serialize)]
pub struct Clock {
    /// Seconds after midnight as the run starts.
    starts: u64,
    /// Seconds on the clock per simulated second.
    scale: u64,
}

impl Clock {
    /// A clock that starts at a time such as "14:00" or "14:00:30".
    ///
    /// # Errors
    /// That is not a time of day, or the scale is not from 1 to 3,600.
    pub fn new(starts: &str, scale: u64) -> Result<Self, String> {
        let parts: Option<Vec<u64>> = starts.split(':').map(|part| part.parse().ok()).collect();
        let starts = match parts.as_deref() {
            Some(&[hour @ 0..24, minute @ 0..60]) => hour * HOUR + minute * MINUTE,
            Some(&[hour @ 0..24, minute @ 0..60, second @ 0..60]) => {
                hour * HOUR + minute * MINUTE + second
            }
            _ => {
                return Err(format!(
                    "{starts:?} is not a time of day such as \"14:00\" or \"14:00:30\""
                ));
            }
        };
        match scale {
            1..=HOUR => Ok(Self { starts, scale }),
            _ => Err(format!("the clock's scale must be from 1 to {HOUR}")),
        }
    }

    /// The time of day at a moment of the run. Seconds are omitted if the clock runs fast.
    pub fn read(self, at: Time) -> String {
        format_time_of_day(
            self.starts + self.seconds(at.since(Time::ZERO)),
            self.scale < MINUTE,
        )
    }

    /// How many whole seconds pass on the clock during `span` of simulated time.
    pub fn seconds(self, span: Span) -> u64 {
        span.as_nanos().saturating_mul(self.scale) / 1_000_000_000
    }

    /// Round times of day up to a moment, each with its simulated second.
    pub fn ticks(self, end: Time) -> Vec<(f64, String)> {
        let length = self.seconds(end.since(Time::ZERO));
        let step = TICK_STEPS
            .into_iter()
            .find(|step| length < step * MAX_TICKS)
            .unwrap_or(DAY);
        (self.starts.next_multiple_of(step)..=self.starts + length)
            .step_by(step as usize)
            .map(|tick| {
                (
                    (tick - self.starts) as f64 / self.scale as f64,
                    format_time_of_day(tick, step < MINUTE),
                )
            })
            .collect()
    }
}

fn format_time_of_day(seconds: u64, has_seconds: bool) -> String {
    let hour = seconds % DAY / HOUR;
    let minute = seconds % HOUR / MINUTE;
    if has_seconds {
        format!("{hour:02}:{minute:02}:{:02}", seconds % MINUTE)
    } else {
        format!("{hour:02}:{minute:02}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_time_of_day_reads_back_and_nothing_else_is_accepted() {
        for text in (0..DAY)
            .step_by(61)
            .map(|second| format_time_of_day(second, true))
        {
            assert_eq!(Clock::new(&text, 1).unwrap().read(Time::ZERO), text);
        }
        for text in ["", "14", "24:00", "14:60", "1:2:3:4", "2:00 pm", "-1:00"] {
            assert!(Clock::new(text, 1).is_err(), "{text}");
        }
    }

    #[test]
    fn a_fast_clock_passes_midnight_with_round_ticks() {
        let clock = Clock::new("22:52", 120).unwrap();
        let end = "90s".parse().unwrap();
        assert_eq!(clock.read(end), "01:52");
        assert_eq!(
            clock.ticks(end)[..2],
            [(4.0, "23:00".into()), (34.0, "00:00".into())]
        );
    }
}
