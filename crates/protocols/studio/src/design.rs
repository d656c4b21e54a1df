//! A system drawn in the studio: its parts, its file and its edits.
//!
//! A [`Design`] is plain data. Reading a file, editing and setting parameters all end in
//! [`Design::validate`], so the code that runs or draws a design can rely on its rules.

mod edit;
mod error;
mod examples;
mod file;
mod graph;
mod kind;
pub mod limits;
mod model;
mod parameters;
mod part;
mod relevance;
mod rules;
pub mod settings;
pub mod value;

pub use error::DesignError;
pub use examples::{EXAMPLES, Example, example};
pub use file::FORMAT;
pub use graph::zone_letter;
pub use kind::Kind;
pub use model::{Connection, Design, Item};
pub use parameters::Parameter;
pub use part::Part;
pub use relevance::Setting;
