//! What the whole site remembers about a reader, whichever lesson is open.

pub mod reminder;
pub mod theme;
