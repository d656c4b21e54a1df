//! The lesson page's logic, on the real lessons. [`support::Tab`] stands in for the browser.

mod address;
mod briefs;
mod deeper;
mod ending;
mod exercises;
mod faults;
mod goals;
mod incidents;
mod journey;
mod lesson_ends;
mod panels;
mod pictures;
mod presenting;
mod program_links;
mod released;
mod safeguards;
mod steps;
mod studio;
mod support;
mod terminal;
mod time;
mod timeline;
mod tools;
mod worksheet;
