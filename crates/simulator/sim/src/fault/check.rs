//! Validation of faults.

use thiserror::Error;

use super::Fault;
use crate::{MessageId, NodeId, Span};

/// A fault that cannot be applied; nothing has changed.
#[derive(Clone, Debug, PartialEq, Error)]
pub enum FaultError {
    /// There is no such node.
    #[error("there is no node {given}: nodes are 0 to {last}")]
    NoSuchNode {
        /// The node as given.
        given: NodeId,
        /// The highest valid node.
        last: NodeId,
    },
    /// The node is down, so the fault would change nothing.
    #[error("node {node} is down")]
    Down {
        /// The node.
        node: NodeId,
    },
    /// The node is paused already.
    #[error("node {node} is already paused")]
    AlreadyPaused {
        /// The node.
        node: NodeId,
    },
    /// Only a paused node can resume.
    #[error("node {node} is not paused")]
    NotPaused {
        /// The node.
        node: NodeId,
    },
    /// A number is out of its range.
    #[error("{what} is {given}: it must be from {low} to {high}")]
    OutOfRange {
        /// The name of the number.
        what: &'static str,
        /// The number as given.
        given: f64,
        /// The minimum allowed.
        low: f64,
        /// The maximum allowed.
        high: f64,
    },
    /// The minimum latency is above the maximum.
    #[error("the minimum latency, {min}, is above the maximum, {max}")]
    LatencyOrder {
        /// The minimum as given.
        min: Span,
        /// The maximum as given.
        max: Span,
    },
    /// A node is named in two groups of a partition.
    #[error("node {node} is in two groups of the partition")]
    TwoGroups {
        /// The node.
        node: NodeId,
    },
    /// The message is not in flight now.
    #[error("message {id} is not in flight")]
    NotInFlight {
        /// The message.
        id: MessageId,
    },
    /// The network already has the maximum number of rules.
    #[error("the limit of {limit} network rules has been reached")]
    TooManyRules {
        /// The maximum number of rules.
        limit: usize,
    },
}

/// The allowed range of a node's slowdown or clock rate.
const FACTOR_RANGE: (f64, f64) = (0.001, 1000.0);

impl Fault {
    /// Checks numbers, node names and groups against a cluster of `nodes` nodes.
    ///
    /// # Errors
    /// Returns the first invalid value.
    pub fn check(&self, nodes: u32) -> Result<(), FaultError> {
        let node = |given: NodeId| {
            if given.0 < nodes {
                Ok(())
            } else {
                Err(FaultError::NoSuchNode {
                    given,
                    last: NodeId(nodes.saturating_sub(1)),
                })
            }
        };
        match self {
            Fault::Crash { node: id }
            | Fault::Restart { node: id, .. }
            | Fault::Pause { node: id }
            | Fault::Resume { node: id } => node(*id),
            Fault::Partition { groups } => {
                let mut seen = vec![false; nodes as usize];
                for &id in groups.iter().flatten() {
                    node(id)?;
                    if std::mem::replace(&mut seen[id.index()], true) {
                        return Err(FaultError::TwoGroups { node: id });
                    }
                }
                Ok(())
            }
            Fault::Heal | Fault::ClearRules | Fault::Message { .. } => Ok(()),
            Fault::Slow { node: id, factor } | Fault::Clock { node: id, factor } => {
                node(*id)?;
                check_range("the factor", *factor, FACTOR_RANGE)
            }
            Fault::Offset { node: id, nanos } => {
                node(*id)?;
                check_range(
                    "the offset in seconds",
                    *nanos as f64 / 1e9,
                    (-3600.0, 3600.0),
                )
            }
            Fault::Loss { percent: given }
            | Fault::Duplicate { percent: given }
            | Fault::Reorder { percent: given, .. } => percent("the percentage", *given),
            Fault::Latency { min, max } => check_order(*min, *max),
            Fault::Link { from, to, change } => {
                node(*from)?;
                node(*to)?;
                if let Some((min, max)) = change.latency {
                    check_order(min, max)?;
                }
                percent("the loss rate", change.loss_percent.unwrap_or(0.0))?;
                percent(
                    "the duplication rate",
                    change.duplicate_percent.unwrap_or(0.0),
                )
            }
            Fault::AddRule { rule } => {
                for id in [rule.from, rule.to].into_iter().flatten() {
                    node(id)?;
                }
                percent("the rule's percentage", rule.percent)
            }
        }
    }
}

fn percent(what: &'static str, given: f64) -> Result<(), FaultError> {
    check_range(what, given, (0.0, 100.0))
}

fn check_range(what: &'static str, given: f64, (low, high): (f64, f64)) -> Result<(), FaultError> {
    if (low..=high).contains(&given) {
        Ok(())
    } else {
        Err(FaultError::OutOfRange {
            what,
            given,
            low,
            high,
        })
    }
}

fn check_order(min: Span, max: Span) -> Result<(), FaultError> {
    if min <= max {
        Ok(())
    } else {
        Err(FaultError::LatencyOrder { min, max })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn invalid_faults_are_rejected() {
        let n = NodeId;
        assert!(Fault::Crash { node: n(2) }.check(3).is_ok());
        assert!(matches!(
            Fault::Crash { node: n(3) }.check(3),
            Err(FaultError::NoSuchNode { .. })
        ));
        assert!(Fault::Loss { percent: f64::NAN }.check(3).is_err());
        assert!(Fault::Loss { percent: 100.5 }.check(3).is_err());
        assert!(
            Fault::Slow {
                node: n(0),
                factor: 0.0
            }
            .check(3)
            .is_err()
        );
        let groups = vec![vec![n(0), n(1)], vec![n(1)]];
        assert_eq!(
            Fault::Partition { groups }.check(3),
            Err(FaultError::TwoGroups { node: n(1) })
        );
    }
}
