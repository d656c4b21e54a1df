//! The logic of the site as a whole, whichever lesson is open.

pub mod gallery;
pub mod reminder;
pub mod theme;
