//! How long a request's work takes.

use faultline_runtime::Values;
use faultline_runtime::traffic::Demand;
use faultline_sim::{Span, Stream};

use crate::design::settings::Distribution;

/// The distribution of a request's work: the usual time, and a share of requests that take much
/// longer.
#[derive(Clone, Copy)]
pub(crate) struct Effort {
    usual: Demand,
    slow_percent: f64,
    slow: Span,
}

impl Effort {
    /// Reads the distribution from the settings of a service or an outside service.
    pub fn read(settings: &Values) -> Self {
        let mean = settings.span("service_time");
        Self {
            usual: match settings.read("distribution") {
                Distribution::Exponential => Demand::Exponential(mean),
                Distribution::Constant => Demand::Constant(mean),
            },
            slow_percent: settings.read("slow_share"),
            slow: settings.span("slow_time"),
        }
    }

    pub fn draw(self, random: &mut Stream) -> Span {
        if self.slow_percent > 0.0 && random.percent(self.slow_percent) {
            self.slow
        } else {
            self.usual.draw(random)
        }
    }
}

impl From<Demand> for Effort {
    fn from(usual: Demand) -> Self {
        Self {
            usual,
            slow_percent: 0.0,
            slow: Span::ZERO,
        }
    }
}
