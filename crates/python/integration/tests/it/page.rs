//! The lesson page's logic. `Tab` stands in for the browser.

mod cases;
mod exercises;
mod incidents;
mod panels;
mod pictures;
mod program_links;
mod released;
mod retries;
mod roles_and_rates;
mod safeguards;
mod settings;
mod step_sliders;
mod steps;
mod story;
