//! Following a request through a run.

mod subject;

pub use subject::{Category, Subject};
