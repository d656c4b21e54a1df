//! A model of where the manual says that a write goes.
//!
//! The model ignores which calls a queue takes over, because that may change when a write arrives,
//! but never where.

use std::collections::BTreeSet;

use faultline_studio::design::{Design, Kind};
use faultline_studio::message::Operation;

/// The stores and providers that a write reaches.
#[derive(Default)]
pub(super) struct Reach {
    /// Those that it reaches whichever service a balancer chooses.
    pub certain: BTreeSet<usize>,
    /// Those that it reaches for at least one such choice.
    pub possible: BTreeSet<usize>,
}

/// A router and its shards are one store.
pub(super) fn store_of(design: &Design, part: usize) -> usize {
    design.caller(part, Kind::Router).unwrap_or(part)
}

pub(super) fn reach(design: &Design, part: usize, write: Operation) -> Reach {
    let kind = design.parts[part].kind;
    let is_payment = write == Operation::Payment;
    if matches!(kind, Kind::Database | Kind::Router) || kind == Kind::Outside && is_payment {
        return Reach {
            certain: [part].into(),
            possible: [part].into(),
        };
    }
    let calls = design.connections.iter().filter(|call| call.from == part);
    calls
        .filter(|call| match call.settings.choice("requests") {
            "reads" => false,
            "payments" => is_payment,
            _ => true,
        })
        .map(|call| reach(design, call.to, write))
        .reduce(|first, second| Reach {
            certain: match kind {
                Kind::Balancer => &first.certain & &second.certain,
                _ => &first.certain | &second.certain,
            },
            possible: &first.possible | &second.possible,
        })
        .unwrap_or_default()
}
