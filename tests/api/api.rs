//! Rust code written for earlier releases still compiles. See `tests/compat/README.md`.

// The pinned code is only type-checked, and cannot be edited to follow new lints.
#![allow(unused, deprecated, clippy::all)]

mod caller;

/// Implemented only by `T` itself, so that no coercion can hide a changed type.
trait Exactly<T: ?Sized> {}

impl<T: ?Sized> Exactly<T> for T {}

fn has_type<T: ?Sized>(_: &(impl Exactly<T> + ?Sized)) {}

/// Checks that two modules offer the same items, each as `Name` or `Alias=Original`.
/// A name that two glob imports provide is ambiguous unless both mean the same item.
macro_rules! reexports {
    ($check:ident, $($module:ident)::+ = $($origin:ident)::+:
        $($name:ident $(= $original:ident)?)*) => {
        mod $check {
            mod offered {
                pub use $($module)::+::{$($name),*};
            }
            mod defined {
                pub use $($origin)::+::{$($($original as)? $name),*};
            }
            mod both {
                pub use super::{defined::*, offered::*};
            }
            use both::{$($name as _),*};
        }
    };
}

/// Includes each of a release's files as a module.
macro_rules! pinned {
    ($folder:literal: $($file:ident)*) => {
        $(mod $file {
            use crate::has_type;
            include!(concat!("../compat/", $folder, "/", stringify!($file), ".rs"));
        })*
    };
}

mod release_1386b63 {
    pinned!("1386b63/examples": kernel ring);
}

mod release_84052046 {
    pinned!("84052046/api":
        consensus course declarations derive history isolation lessons linearizability load
        programmable replication run runtime script sim site storage systems tapes testing view);
    pinned!("84052046/examples": ring);
}

mod release_d0ac6bed {
    pinned!("d0ac6bed/api":
        article course declarations history input lessons load nodes programmable release report
        run runtime script sim site storage systems view wasi);
}

mod release_01aeb788 {
    pinned!("01aeb788/api": course isolation linearizability run runtime sim systems);
}
