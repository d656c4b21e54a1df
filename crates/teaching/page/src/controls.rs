//! What steppers, sliders and forms mean.

pub mod slider;
pub mod stepper;
pub mod stops;
pub mod usage;
