//! The images and animations that *Share* saves.

pub mod animation;
pub mod encoder;
mod files;
pub mod image;
