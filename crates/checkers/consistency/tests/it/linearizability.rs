//! The linearizability checker against known histories and a brute-force search.

mod all_orders;
mod incremental;
mod rules;
mod stores;
