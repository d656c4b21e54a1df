//! The earlier event that a protocol's `Violation` names as its cause.

use faultline_sim::{NodeId, Span, Time};

use super::process::Setup;
use super::widgets::Fields;

#[derive(Clone, Debug, PartialEq)]
pub struct Cause {
    pub node: NodeId,
    pub at: Time,
    /// The variable, if the event is a change of one.
    pub variable: Option<String>,
}

impl Cause {
    /// Reads the list that `Violation` makes in `_protocol.py`.
    pub fn read(fields: Fields, setup: &Setup) -> Option<Self> {
        Some(Self {
            node: setup.find(fields.text(0))?,
            at: Time::ZERO + Span::from_nanos((fields.number(1)? * 1e9).round() as u64),
            variable: fields.get(2).map(|_| fields.text(2).to_owned()),
        })
    }
}
