//! The studio, tested through its public interface.

mod audit;
mod follow;
mod parts;
mod theory;
mod watch;
