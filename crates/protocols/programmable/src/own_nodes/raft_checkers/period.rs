//! The stretches of a run between one fault or repair and the next.

use faultline_runtime::Lab;
use faultline_sim::{NodeId, Span, Time};

use super::super::OwnNodes;
use super::is_majority;

pub struct Period {
    pub from: Time,
    pub to: Time,
    /// The nodes that are running and can all reach each other; empty unless they are a majority.
    pub majority: Vec<NodeId>,
}

pub fn periods(lab: &Lab) -> Vec<Period> {
    let faults = lab.commands().into_iter();
    let faults = faults.filter(|command| command.words().verb() != "ask");
    let mut times = vec![Time::ZERO];
    times.extend(faults.map(|fault| fault.at).chain([lab.now()]));
    times.dedup();
    let mut replay = lab.clone();
    let period = |ends: &[Time]| {
        replay.seek(ends[0], u64::MAX);
        Period {
            from: ends[0],
            to: ends[1],
            majority: majority(&replay),
        }
    };
    times.windows(2).map(period).collect()
}

/// The periods in which a majority had at least `limit` seconds to work, and `limit` as a span.
pub fn working_periods(lab: &Lab, limit: f64) -> (Vec<Period>, Span) {
    let limit = Span::from_secs(1).scaled(limit);
    let mut periods = periods(lab);
    periods.retain(|period| !period.majority.is_empty() && period.from + limit <= period.to);
    (periods, limit)
}

fn majority(lab: &Lab) -> Vec<NodeId> {
    let run = lab.scene::<OwnNodes>();
    let running = || run.config().servers().filter(|node| run.is_up(*node));
    let is_cut = |a, b| run.network().is_cut(a, b) || run.network().is_cut(b, a);
    let side = |node| running().filter(|other| !is_cut(node, *other)).collect();
    let mut sides = running().map(side);
    let nodes = run.config().nodes as usize;
    let found = sides.find(|side: &Vec<NodeId>| is_majority(side.len(), nodes));
    found.unwrap_or_default()
}
