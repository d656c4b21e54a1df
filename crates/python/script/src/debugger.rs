//! The time-travel debugger for learner code, as a state machine; see `docs/debugging.md`.
//!
//! The engine traces a whole run in one pass. Replaying its tape then places each call in the
//! cluster, after which a [`Debugger`] answers every [`Action`] with a [`View`] at once. It runs in
//! a worker, and the scripts in `static/debugger` draw its views.

mod action;
mod filter;
mod history;
mod machine;
mod passes;
mod replay;
mod values;
pub mod view;

pub use action::{Action, Line, Moment, Step};
pub use filter::Filter;
pub use history::Subject;
pub use machine::Debugger;
pub use view::View;
