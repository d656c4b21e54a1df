//! The isolation checker against known histories and a brute-force search.

mod all_orders;
mod common;
mod rules;
