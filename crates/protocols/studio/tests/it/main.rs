//! The studio, tested through its public interface.

mod parts;
