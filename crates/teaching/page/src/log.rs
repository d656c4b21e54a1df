//! The log of a run: its trace as rows that can be filtered and searched.

pub mod book;
pub mod row;
