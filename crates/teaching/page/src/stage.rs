//! What the reader's hand adds to the stage.

pub mod cut;
pub mod overlay;
pub mod ring;
