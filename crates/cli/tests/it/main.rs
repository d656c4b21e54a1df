//! The built `faultline`, called as a user calls it.

mod check;
mod command_line;
mod common;
mod failover;
mod hand_outs;
mod history;
mod learner_code;
mod node;
mod runs;
