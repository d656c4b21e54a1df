//! Records how many requests were in progress at the servers, over time.

use std::collections::VecDeque;

use faultline_runtime::Sampled;
use faultline_sim::{NodeId, Span, Status, Time, World};

use super::process::Node;
use crate::charts::LONG_SECONDS;

/// How many servers, counting from the first, have their load recorded individually. These are the
/// followed servers.
pub const FOLLOWED: usize = 5;
const SECOND: Span = Span::from_secs(1);

#[derive(Clone)]
pub struct Load {
    seconds: Seconds,
    /// The busiest server's load and the average load. They are sampled periodically, because
    /// computing them visits every server.
    overall: Sampled<[f64; 2]>,
    /// The highest load that a response has reported since the last sample.
    peak: u32,
    /// The highest load that any server had had by the last sample.
    all_time_peak: u32,
    /// The highest load that a followed server has had.
    followed_peak: u32,
}

/// How a second's load is reduced to one number.
#[derive(Clone, Copy)]
pub enum Statistic {
    Mean,
    Peak,
}

/// The load of each followed server in one second.
#[derive(Clone, Copy, Default)]
struct Second {
    /// Each server's load integrated over time, in request-seconds. Once the second is over, that
    /// equals its mean load.
    sums: [f64; FOLLOWED],
    peaks: [f64; FOLLOWED],
}

/// The followed servers' load, second by second. Samples would miss short requests.
#[derive(Clone, Default)]
struct Seconds {
    past: VecDeque<(Time, Second)>,
    /// The current second runs from `start`, and has been measured until `measured_until`.
    start: Time,
    measured_until: Time,
    unfinished: Second,
    current: [f64; FOLLOWED],
}

impl Seconds {
    fn advance(&mut self, now: Time) {
        while self.measured_until < now {
            let end = self.start + SECOND;
            let elapsed = now.min(end).since(self.measured_until);
            for (sum, load) in self.unfinished.sums.iter_mut().zip(self.current) {
                *sum += load * elapsed.as_secs_f64();
            }
            self.measured_until += elapsed;
            if self.measured_until == end {
                if self.past.len() > LONG_SECONDS as usize {
                    self.past.pop_front();
                }
                self.past.push_back((end, self.unfinished));
                self.unfinished = Second {
                    peaks: self.current,
                    ..Second::default()
                };
                self.start = end;
            }
        }
    }
}

impl Load {
    pub fn new() -> Self {
        Self {
            seconds: Seconds::default(),
            overall: Sampled::new(Span::from_millis(250)),
            peak: 0,
            all_time_peak: 0,
            followed_peak: 0,
        }
    }

    pub fn record(&mut self, world: &World<Node>) {
        let seconds = &mut self.seconds;
        seconds.advance(world.now());
        for (index, load) in loads(world).take(FOLLOWED).enumerate() {
            seconds.current[index] = load;
            self.followed_peak = self.followed_peak.max(load as u32);
            seconds.unfinished.peaks[index] = seconds.unfinished.peaks[index].max(load);
        }
        self.overall.record(world.now(), || {
            let new_peak = new_all_time_peak(world, self.all_time_peak);
            self.all_time_peak = self.all_time_peak.max(new_peak);
            overall(world, std::mem::take(&mut self.peak).max(new_peak))
        });
    }

    /// The highest load recorded, which outlasts the restart of the server that had it.
    pub fn highest(&self) -> u32 {
        self.all_time_peak.max(self.followed_peak)
    }

    /// Records the load that a response reports. Every peak ends with a response, so this catches
    /// peaks that fall between two samples.
    pub fn on_response(&mut self, active: u32) {
        self.peak = self.peak.max(active);
    }

    /// The line of one of the followed servers, up to now.
    pub fn of_server(&self, index: usize, statistic: Statistic, now: Time) -> Vec<(f64, f64)> {
        let mut seconds = self.seconds.clone();
        seconds.advance(now);
        let point = |(end, second): &(Time, Second)| match statistic {
            Statistic::Mean => (end.as_secs_f64(), second.sums[index]),
            Statistic::Peak => (end.as_secs_f64(), second.peaks[index]),
        };
        let mut line = vec![(0.0, 0.0)];
        line.extend(seconds.past.iter().map(point));
        let latest = match statistic {
            Statistic::Peak if now > seconds.start => seconds.unfinished.peaks[index],
            _ => line[line.len() - 1].1,
        };
        line.push((now.as_secs_f64(), latest));
        line
    }

    /// The lines of the busiest server and of the average, up to now.
    pub fn busiest_and_average(&self, world: &World<Node>) -> [Vec<(f64, f64)>; 2] {
        let present = overall(
            world,
            self.peak.max(new_all_time_peak(world, self.all_time_peak)),
        );
        std::array::from_fn(|index| {
            let mut line = self.overall.line(|sample| Some(sample[index]));
            line.push((world.now().as_secs_f64(), present[index]));
            line
        })
    }
}

fn loads(world: &World<Node>) -> impl ExactSizeIterator<Item = f64> {
    let servers = (world.config().first_server().0..world.node_count()).map(NodeId);
    servers.map(|id| match world.node(id) {
        Node::Server(server) if world.status(id) != Some(Status::Down) => {
            server.station.active().into()
        }
        _ => 0.0,
    })
}

/// The highest load so far if it beats `previous_peak`, and otherwise 0. Responses do not report
/// every peak, because the balancer drops those that come too late.
fn new_all_time_peak(world: &World<Node>, previous_peak: u32) -> u32 {
    let peaks = world.nodes().iter().filter_map(|node| match node {
        Node::Server(server) if server.peak > previous_peak => Some(server.peak),
        _ => None,
    });
    peaks.max().unwrap_or(0)
}

fn overall(world: &World<Node>, peak: u32) -> [f64; 2] {
    let average = loads(world).sum::<f64>() / loads(world).len() as f64;
    [loads(world).fold(peak.into(), f64::max), average]
}
