//! The theoretical spread: the logistic curve of an epidemic.

use faultline_sim::Span;

use super::settings::{Mode, Settings};

/// The logistic model of gossip. Each informed node contacts another `rate` times a second, so with
/// `i` of `n` nodes informed, `i` grows by `rate * i * (n - i) / (n - 1)` per second (Bailey, "The
/// mathematical theory of infectious diseases", 1975). The model has contacts at random times,
/// whereas real nodes make them once a period from a random offset, but the average rate is the
/// same.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Epidemic {
    nodes: f64,
    /// The growth rate of the logistic curve, per second.
    growth: f64,
}

impl Epidemic {
    /// The epidemic of a cluster that loses no messages.
    pub fn of(settings: &Settings) -> Self {
        Self::with_loss(settings, 0.0)
    }

    /// The epidemic of a cluster that loses this percentage of messages. A push needs one message
    /// to arrive, and a pull needs both the request and the reply.
    pub fn with_loss(settings: &Settings, loss_percent: f64) -> Self {
        let delivery_probability = 1.0 - loss_percent / 100.0;
        let deliveries = |mode| match mode {
            Mode::Push => delivery_probability,
            Mode::Pull => delivery_probability * delivery_probability,
            Mode::PushPull => delivery_probability + delivery_probability * delivery_probability,
        };
        let fanout = f64::from(settings.fanout.min(settings.nodes - 1));
        let round_rate = deliveries(settings.mode) * fanout / settings.period.as_secs_f64();
        let anti_entropy_rate = match settings.anti_entropy {
            Span::ZERO => 0.0,
            period => deliveries(Mode::PushPull) / period.as_secs_f64(),
        };
        let nodes = f64::from(settings.nodes);
        Self {
            nodes,
            growth: (round_rate + anti_entropy_rate) * nodes / (nodes - 1.0),
        }
    }

    /// Whether the model applies to these settings. The model assumes no latency, no synchronised
    /// rounds, and nodes that neither forget nor stop spreading. It also spreads a node's contacts
    /// evenly over the round. With a fanout above 1 they happen all at once, so the curve would
    /// rise before the first push.
    pub fn describes(settings: &Settings) -> bool {
        !settings.is_rumour()
            && !settings.can_forget()
            && !settings.lockstep
            && settings.fanout.min(settings.nodes - 1) == 1
            && settings.latency * 5 <= settings.period
    }

    /// The expected number of informed nodes, `seconds` after the update.
    pub fn informed(&self, seconds: f64) -> f64 {
        let uninformed_ratio = (self.nodes - 1.0) * libm::exp(-self.growth * seconds);
        self.nodes / (1.0 + uninformed_ratio)
    }

    /// The seconds until the expected number of uninformed nodes falls below one half.
    pub fn spread_s(&self) -> f64 {
        libm::log((self.nodes - 1.0) * (self.nodes - 0.5) / 0.5) / self.growth
    }
}
