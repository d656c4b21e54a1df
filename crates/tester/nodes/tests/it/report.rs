//! Reports of real runs, whose nodes are closures with known bugs.

mod common;
mod findings;
mod layout;
mod lost;
mod page;
mod rejected;
