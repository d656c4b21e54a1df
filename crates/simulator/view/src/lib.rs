// This crate's tests only run natively, so a wasm32 test build compiles it as empty. The attribute
// precedes the crate's documentation so that the doctest below is excluded too.
#![cfg(not(all(target_arch = "wasm32", any(test, doctest))))]
//! Describes one moment of a run as plain data, and renders it as shapes, SVG or sentences.
//!
//! A system describes its state as a [`View`], which has no screen positions, colours or fonts. Its
//! stage shows the [`mechanism`] at work, beside a [`picture`] of the results.
//!
//! [`paint::paint`] turns a panel into a [`display::DisplayList`] of shapes for a given size. The
//! page paints that list on a canvas, and [`svg`] writes it as SVG. [`sentences`] describes the
//! same view for a screen reader. Colours remain roles ([`Tone`]) until a [`theme::Theme`] resolves
//! them.
//!
//! # Example
//!
//! A view with a headline and a chart, rendered as SVG and as sentences:
//!
//! ```
//! use faultline_view::chart::{Axis, Chart, Line};
//! use faultline_view::display::Size;
//! use faultline_view::picture::{Picture, chart, figure};
//! use faultline_view::theme::Theme;
//! use faultline_view::{Tone, View, sentences, svg};
//!
//! let waiting = vec![(0.0, 0.0), (5.0, 12.0), (10.0, 40.0)];
//! let queue = Chart::new(Axis::time(0.0, 10.0), Axis::new("Queue length", "requests"))
//!     .line(Line::new("Server 1", Tone::Series(0), waiting));
//! let view = View {
//!     headline: figure("40").and("requests are waiting"),
//!     stage: Picture::new(chart(queue)),
//!     ..View::default()
//! };
//!
//! let image = svg::view(&view, Size::new(640.0, 400.0), &Theme::LIGHT);
//! assert!(image.contains(">Server 1</text>"));
//! assert_eq!(sentences::view(&view)[0], "40 requests are waiting.");
//! ```

pub mod arrangement;
pub mod chart;
pub mod comparison;
pub mod display;
pub mod lanes;
pub mod legibility;
pub mod measure;
pub mod mechanism;
pub mod number;
pub mod paint;
pub mod panel;
pub mod picture;
pub mod plural;
pub mod sentences;
pub mod spacetime;
pub mod svg;
pub mod theme;

pub use panel::*;
pub use spacetime::*;
