//! What sliders and forms mean.

pub mod scale;
pub mod stops;
pub mod usage;
