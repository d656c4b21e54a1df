//! The studio, tested through its public interface.

mod audit;
mod explain;
mod follow;
mod parts;
mod picture;
mod theory;
mod watch;
