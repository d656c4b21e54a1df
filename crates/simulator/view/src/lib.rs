//! What a moment of a run looks like.
//!
//! A system describes its moment as a [`View`]: figures and panels of plain data, with no
//! positions on a screen, no colours and no fonts. Its stage is the [`mechanism`] at work, beside
//! a [`picture`] of the result.
//! The painter ([`paint::paint`]) turns a panel into a [`display::DisplayList`] of shapes for a
//! given size; one adapter paints that list on a canvas, [`svg`] writes it as SVG, and
//! [`sentences`] says the same view in words for a screen reader.
//! Colours stay roles ([`Tone`]) until a [`theme::Theme`] resolves them.

// Its tests are native, and must not hold up those for wasm32.
#![cfg(not(all(target_arch = "wasm32", any(test, doctest))))]

pub mod arrangement;
pub mod chart;
#[doc(hidden)]
pub mod comparison;
pub mod display;
#[doc(hidden)]
pub mod lanes;
pub mod legibility;
pub mod measure;
pub mod mechanism;
pub mod number;
pub mod paint;
pub mod panel;
pub mod picture;
#[doc(hidden)]
pub mod plural;
pub mod sentences;
pub mod sorting;
pub mod spacetime;
pub mod svg;
pub mod theme;

pub use panel::*;
pub use spacetime::*;
