//! Hand-written modules as nodes. The command line's tests cover programs compiled from Go.

mod calls;
mod common;
mod limits;
mod loading;
mod runs;
mod time;
