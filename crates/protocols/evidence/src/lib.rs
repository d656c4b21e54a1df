//! Where in a run a checker's violation can be seen.
//!
//! The runtime's [`Checker`] and `Violation` are released types, which cannot gain fields. Our own
//! checkers are therefore [`Rule`]s that return a [`Breach`], and [`checkers!`] lists them in both
//! forms.
//!
//! This crate is internal.

mod breach;
mod call;

use faultline_runtime::Lab;
pub use faultline_runtime::checker::Checker;

pub use breach::{Breach, Clue, StageView};
pub use call::{Call, activity};

/// A [`Checker`] that also says where to look.
pub struct Rule {
    /// The checker's name.
    pub name: &'static str,
    /// Checks a run that has reached its end.
    pub check: fn(lab: &Lab, limit: f64) -> Result<(), Breach>,
}

/// Defines a system's `CHECKERS` and `RULES` from one list.
#[macro_export]
macro_rules! checkers {
    ($(Checker { name: $name:literal, help: $help:literal, check: $check:expr, },)*) => {
        /// The checkers that test suites can name.
        pub const CHECKERS: &[$crate::Checker] = &[$($crate::Checker {
            name: $name,
            help: $help,
            check: |lab, limit| {
                let rule = $crate::Rule { name: $name, check: $check };
                (rule.check)(lab, limit).map_err(Into::into)
            },
        },)*];

        #[doc(hidden)]
        pub const RULES: &[$crate::Rule] = &[$($crate::Rule { name: $name, check: $check },)*];
    };
}
