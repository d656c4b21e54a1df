//! The logic of steppers, sliders and forms.

pub mod slider;
pub mod stepper;
pub mod stops;
pub mod ticks;
pub mod usage;
