//! Tapes and articles, made with the real engine.

mod assembly;
mod opening;
mod sliders;
