//! When cached values expired, for the chart.

use faultline_runtime::Latest;
use faultline_sim::{Span, Time, World};

use super::nodes;
use super::process::{APP, Line, Node};

/// Expiries that are at most this far apart belong to one wave.
const WAVE_GAP_MAX: Span = Span::from_secs(1);

/// The first and the last moment of each wave of expiries.
#[derive(Clone, Debug, Default)]
pub struct Expiries(Latest<Time>);

impl Expiries {
    /// Records an expiry when it causes a query, since the expiry itself is not an event in the
    /// simulation.
    pub fn on_line(&mut self, world: &World<Node>, line: &Line) {
        let Line::Queries {
            request,
            early: false,
            ..
        } = line
        else {
            return;
        };
        let Some(entry) = nodes(world).1.cache[request.key.0 as usize] else {
            return;
        };
        let ago = world.clock_of(APP).since(entry.fresh_until);
        let at = Time(world.now().0.saturating_sub(ago.as_nanos()));
        let latest = self.0.latest_mut().next();
        match latest {
            Some(end) if at <= *end + WAVE_GAP_MAX => *end = at.max(*end),
            // A key that starts out expired has no moment to mark.
            _ if at == Time::ZERO => {}
            _ => self.0.record(at, at),
        }
    }

    pub fn waves(&self) -> impl Iterator<Item = (Time, Time)> {
        self.0.iter().copied()
    }
}
