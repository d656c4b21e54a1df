//! What every reader of users' files needs. It depends on none of our crates, so the history
//! checker builds without the simulator.

pub mod nearest;
pub mod records;
pub mod text;
