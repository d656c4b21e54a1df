//! Latency percentiles, over a whole run and over a sliding window.

use faultline_sim::{Span, Time};
use hdrhistogram::Histogram;

use super::Slices;

/// The histogram's unit, in nanoseconds: 10 µs.
const UNIT_NS: u64 = 10_000;
/// Longer latencies are clamped to this, which is ten minutes.
const UNITS_MAX: u64 = 60_000_000;
/// Two significant digits, so a percentile is accurate to 1%.
const SIGNIFICANT_DIGITS: u8 = 2;

/// Histograms of measured latencies. They take about 10 KB for the whole run, and as much again for
/// each tenth of the window that has samples. That is fine for one client or one run, but for each
/// of a thousand nodes use [`Summary`](faultline_sim::Summary) instead.
#[derive(Clone, Debug)]
pub struct Latencies {
    all: Histogram<u32>,
    recent: Slices<Histogram<u32>>,
    sum: u128,
}

/// The percentiles that are shown together.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Percentiles {
    /// The median.
    pub p50: Span,
    /// The 95th percentile.
    pub p95: Span,
    /// The 99th percentile.
    pub p99: Span,
}

impl Percentiles {
    fn of(histogram: &Histogram<u32>) -> Option<Self> {
        (!histogram.is_empty()).then(|| Self {
            p50: quantile(histogram, 0.50),
            p95: quantile(histogram, 0.95),
            p99: quantile(histogram, 0.99),
        })
    }
}

fn empty() -> Histogram<u32> {
    Histogram::new_with_bounds(1, UNITS_MAX, SIGNIFICANT_DIGITS).expect("the bounds are in order")
}

fn quantile(histogram: &Histogram<u32>, share: f64) -> Span {
    let units = histogram.value_at_quantile(share);
    // The middle of the bucket rather than its upper end.
    Span(histogram.median_equivalent(units).saturating_mul(UNIT_NS))
}

impl Latencies {
    /// An empty histogram, with a sliding window of this length.
    pub fn new(window: Span) -> Self {
        Self {
            all: empty(),
            recent: Slices::new(window),
            sum: 0,
        }
    }

    /// Records a latency.
    pub fn record(&mut self, now: Time, latency: Span) {
        let units = latency.as_nanos().saturating_add(UNIT_NS / 2) / UNIT_NS;
        self.all.saturating_record(units);
        self.recent.at(now, empty).saturating_record(units);
        self.sum += u128::from(latency.as_nanos());
    }

    /// The mean of all latencies; none if there were none.
    pub fn mean(&self) -> Option<Span> {
        let count = u128::from(self.all.len());
        (count > 0).then(|| Span((self.sum / count) as u64))
    }

    /// The percentiles of all latencies; none if there were none.
    pub fn percentiles(&self) -> Option<Percentiles> {
        Percentiles::of(&self.all)
    }

    /// The percentiles of the latencies in the window; none if there were none.
    pub fn recent(&self, now: Time) -> Option<Percentiles> {
        let mut merged = empty();
        for slice in self.recent.live(now) {
            // All the histograms have the same bounds, so adding them cannot fail.
            let _ = merged.add(slice);
        }
        Percentiles::of(&merged)
    }

    /// Its approximate size on the heap, in bytes.
    pub fn size_bytes(&self) -> usize {
        let per_histogram =
            size_of::<Histogram<u32>>() + self.all.distinct_values() * size_of::<u32>();
        per_histogram * (1 + self.recent.kept())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ms(span: Span) -> f64 {
        span.as_millis_f64()
    }

    #[test]
    fn percentiles_are_right_to_one_percent() {
        let mut latencies = Latencies::new(Span::from_secs(10));
        assert_eq!(latencies.percentiles(), None);
        assert_eq!(latencies.mean(), None);
        for number in 1..=10_000 {
            latencies.record(Time::ZERO, Span::from_micros(number * 100));
        }
        let found = latencies.percentiles().unwrap();
        for (found, exact) in [(found.p50, 500.0), (found.p95, 950.0), (found.p99, 990.0)] {
            assert!((ms(found) / exact - 1.0).abs() < 0.01, "{found}: {exact}");
        }
        assert_eq!(latencies.mean(), Some(Span::from_micros(500_050)));
    }

    #[test]
    fn old_latencies_leave_the_window() {
        let mut latencies = Latencies::new(Span::from_secs(1));
        latencies.record(Time::ZERO, Span::from_secs(4));
        latencies.record(Time::from_secs(5), Span::from_millis(20));
        let recent = latencies.recent(Time::from_secs(5)).unwrap();
        assert!((ms(recent.p99) - 20.0).abs() < 0.2, "{recent:?}");
        assert!(ms(latencies.percentiles().unwrap().p99) > 3_900.0);
        assert_eq!(latencies.recent(Time::from_secs(10)), None);
    }

    #[test]
    fn latencies_are_clamped_to_ten_minutes() {
        let mut latencies = Latencies::new(Span::from_secs(1));
        latencies.record(Time::ZERO, Span::MAX);
        let found = latencies.percentiles().unwrap().p50;
        assert!((found.as_secs_f64() / 600.0 - 1.0).abs() < 0.01, "{found}");
        assert!(
            latencies.size_bytes() < 30_000,
            "{}",
            latencies.size_bytes()
        );
    }
}
