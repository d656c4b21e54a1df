//! Arrival processes and service demands.

use faultline_sim::{Span, Stream};

/// The arrival process of requests.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Arrivals {
    /// An open loop: one request per period, whether or not earlier ones have finished.
    Every(Span),
    /// A Poisson process: independent, exponentially distributed gaps with this mean.
    Poisson(Span),
    /// A closed loop: a batch of requests, then a pause once all have finished, then the next
    /// batch.
    Batches {
        /// Requests in a batch.
        size: u32,
        /// From the end of a batch's last request to the next batch.
        pause: Span,
    },
}

/// The distribution of service demand: the time to serve a request alone, at full speed.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Demand {
    /// Always the same.
    Constant(Span),
    /// Exponentially distributed with this mean.
    Exponential(Span),
}

/// The requests to send when a source's timer fires.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Due {
    /// Requests to make now.
    pub requests: u32,
    /// The delay until the next arrival; `None` if that depends on outstanding requests.
    pub next: Option<Span>,
}

/// A load generator. A client calls it when its timer fires and when a request finishes.
#[derive(Clone, Debug, PartialEq)]
pub struct Source {
    arrivals: Arrivals,
    /// The unfinished requests of the current batch.
    outstanding: u32,
}

impl Arrivals {
    /// A Poisson process with this mean rate.
    pub fn poisson(per_second: f64) -> Self {
        Self::Poisson(Span::from_secs(1).scaled(1.0 / per_second))
    }

    /// Draws the gap until the next request; `None` if that depends on outstanding requests.
    ///
    /// It always takes one random draw, so that changing the arrival process shifts no later draw.
    pub fn gap(&self, random: &mut Stream) -> Option<Span> {
        let sample = random.exp(1.0);
        match *self {
            Self::Every(period) => Some(period),
            Self::Poisson(mean) => Some(mean.scaled(sample)),
            Self::Batches { .. } => None,
        }
    }
}

impl Demand {
    /// Draws one request's service demand. It always takes one random draw.
    pub fn draw(&self, random: &mut Stream) -> Span {
        let sample = random.exp(1.0);
        match *self {
            Self::Constant(work) => work,
            Self::Exponential(mean) => mean.scaled(sample),
        }
    }
}

impl Source {
    /// A source that has sent nothing yet.
    pub fn new(arrivals: Arrivals) -> Self {
        Self {
            arrivals,
            outstanding: 0,
        }
    }

    /// Its arrival process.
    pub fn arrivals(&self) -> &Arrivals {
        &self.arrivals
    }

    /// The delay until the first arrival, which is zero for batches.
    pub fn first(&self, random: &mut Stream) -> Span {
        self.arrivals.gap(random).unwrap_or(Span::ZERO)
    }

    /// Generates the next arrival. Call it when the source's timer fires.
    pub fn due(&mut self, random: &mut Stream) -> Due {
        let next = self.arrivals.gap(random);
        let requests = match self.arrivals {
            Arrivals::Batches { size, .. } => {
                self.outstanding = size;
                size
            }
            Arrivals::Every(_) | Arrivals::Poisson(_) => 1,
        };
        Due { requests, next }
    }

    /// Records that a request has finished or timed out. If that completes a batch, returns the
    /// delay until the next.
    pub fn over(&mut self) -> Option<Span> {
        let Arrivals::Batches { pause, .. } = self.arrivals else {
            return None;
        };
        self.outstanding = self.outstanding.checked_sub(1)?;
        (self.outstanding == 0).then_some(pause)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_sim::Purpose;

    fn stream() -> Stream {
        Stream::derive(42, Purpose::Workload, 0)
    }

    #[test]
    fn poisson_gaps_have_their_mean_and_its_square_as_variance() {
        let arrivals = Arrivals::poisson(50.0);
        let mut random = stream();
        let n = 100_000;
        let gaps = (0..n).filter_map(|_| arrivals.gap(&mut random));
        let gaps: Vec<f64> = gaps.map(Span::as_secs_f64).collect();
        let mean = gaps.iter().sum::<f64>() / f64::from(n);
        let squares = gaps.iter().map(|gap| (gap - mean) * (gap - mean));
        let variance = squares.sum::<f64>() / f64::from(n);
        assert!((mean / 0.02 - 1.0).abs() < 0.02, "{mean}");
        assert!((variance / 0.000_4 - 1.0).abs() < 0.04, "{variance}");
    }

    #[test]
    fn periodic_arrivals_are_exactly_one_period_apart() {
        let mut source = Source::new(Arrivals::Every(Span::from_millis(100)));
        let mut random = stream();
        assert_eq!(source.first(&mut random), Span::from_millis(100));
        let due = source.due(&mut random);
        assert_eq!((due.requests, due.next), (1, Some(Span::from_millis(100))));
        assert_eq!(source.over(), None);
    }

    #[test]
    fn a_batch_ends_with_its_last_request() {
        let size = 3;
        let pause = Span::from_millis(100);
        let mut source = Source::new(Arrivals::Batches { size, pause });
        let mut random = stream();
        assert_eq!(source.first(&mut random), Span::ZERO);
        for _ in 0..2 {
            let due = source.due(&mut random);
            assert_eq!((due.requests, due.next), (3, None));
            assert_eq!([source.over(), source.over()], [None, None]);
            assert_eq!(source.over(), Some(pause));
            assert_eq!(source.over(), None, "an extra response is ignored");
        }
    }

    #[test]
    fn the_choice_of_distribution_shifts_no_later_draw() {
        let mean = Span::from_millis(10);
        let distributions = [
            (Arrivals::Every(mean), Demand::Constant(mean)),
            (Arrivals::Poisson(mean), Demand::Exponential(mean)),
            (
                Arrivals::Batches {
                    size: 1,
                    pause: mean,
                },
                Demand::Exponential(mean),
            ),
        ];
        let after = distributions.map(|(arrivals, demand)| {
            let mut random = stream();
            arrivals.gap(&mut random);
            demand.draw(&mut random);
            random.range(0, u64::MAX - 1)
        });
        assert_eq!(after[0], after[1]);
        assert_eq!(after[0], after[2]);
    }
}
