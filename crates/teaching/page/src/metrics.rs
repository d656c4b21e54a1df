//! Metrics as the page's charts and tables present them.

pub mod chart_data;
pub mod difference;
pub mod names;
pub mod table;
