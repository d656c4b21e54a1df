//! Cache lookup under each kind of stampede protection.

use faultline_sim::{Span, Time};

use super::process::{Protection, Settings};

/// A cached value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry {
    pub fresh_until: Time,
    /// How long the query for this value took.
    pub cost: Span,
}

/// The result of looking a key up in the cache.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lookup {
    Fresh,
    /// A fresh value that this request must refresh early.
    Early,
    /// An expired value that may still be served.
    Stale,
    /// No value that may be served.
    Nothing,
}

/// Classifies a cache entry for one request. `draw` is uniform in (0, 1].
pub fn look_up(entry: Option<Entry>, now: Time, settings: &Settings, draw: f64) -> Lookup {
    let Some(Entry { fresh_until, cost }) = entry else {
        return Lookup::Nothing;
    };
    match settings.protection {
        Protection::Early if now < fresh_until => {
            // XFetch, from Vattani and others, "Optimal probabilistic cache stampede prevention"
            // (algorithm 2).
            let ahead = cost.scaled(-settings.beta * libm::log(draw));
            if now + ahead >= fresh_until {
                Lookup::Early
            } else {
                Lookup::Fresh
            }
        }
        _ if now < fresh_until => Lookup::Fresh,
        Protection::StaleLock if now < fresh_until + settings.stale_for => Lookup::Stale,
        _ => Lookup::Nothing,
    }
}

#[cfg(test)]
mod tests {
    use faultline_sim::{Purpose, Stream};

    use super::*;
    use faultline_runtime::Values;
    use faultline_runtime::testing::Pairs;

    /// Looks up a value that is fresh until 10 s, and whose query took 2 s.
    fn found(set: Pairs, millis: u64, draw: f64) -> Lookup {
        let entry = Entry {
            fresh_until: Time::from_secs(10),
            cost: Span::from_secs(2),
        };
        let settings = Settings::read(&Values::parse(Settings::PARAMS, set).unwrap());
        look_up(Some(entry), Time::from_millis(millis), &settings, draw)
    }

    #[test]
    fn a_request_finds_what_its_protection_allows() {
        let stale: Pairs = &[("protection", "stale-lock"), ("stale_for", "5s")];
        let early: Pairs = &[("protection", "early")];
        let eager: Pairs = &[("protection", "early"), ("beta", "4")];
        // With this draw, the refresh comes exactly one query time before the expiry.
        let draw = libm::exp(-1.0);
        for (set, millis, draw, expected) in [
            (&[] as Pairs, 9_999, draw, Lookup::Fresh),
            (&[], 10_000, draw, Lookup::Nothing),
            (&[("protection", "jitter")], 10_000, draw, Lookup::Nothing),
            (stale, 9_999, draw, Lookup::Fresh),
            (stale, 10_000, draw, Lookup::Stale),
            (stale, 14_999, draw, Lookup::Stale),
            (stale, 15_000, draw, Lookup::Nothing),
            (early, 7_999, draw, Lookup::Fresh),
            (early, 8_001, draw, Lookup::Early),
            (early, 9_999, 1.0, Lookup::Fresh),
            (early, 1, 0.005, Lookup::Early),
            (early, 10_000, 1.0, Lookup::Nothing),
            (eager, 2_001, draw, Lookup::Early),
        ] {
            assert_eq!(found(set, millis, draw), expected, "{set:?} at {millis} ms");
        }
    }

    /// The lead of a refresh over the expiry is exponentially distributed. At 4 s, which is twice
    /// the query time, e^-2 of all requests refresh the value.
    #[test]
    fn an_early_refresh_gets_likelier_as_the_expiry_nears() {
        let mut random = Stream::derive(42, Purpose::Workload, 0);
        for (millis, expected) in [(6_000, 0.135), (8_000, 0.368), (9_000, 0.607)] {
            let draws = (0..20_000).map(|_| 1.0 - random.unit());
            let early = draws
                .filter(|draw| found(&[("protection", "early")], millis, *draw) == Lookup::Early);
            let share = early.count() as f64 / 20_000.0;
            assert!((share - expected).abs() < 0.01, "{millis} ms: {share}");
        }
    }
}
