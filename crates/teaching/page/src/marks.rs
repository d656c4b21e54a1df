//! The marks that stand for commands on the timeline.

pub mod layout;
