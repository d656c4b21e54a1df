//! The space-time diagram: what it shows, how finely it is edited, and what it says.

pub mod answers;
pub mod camera;
pub mod steps;
