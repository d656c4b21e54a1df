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
mod panels;
mod pictures;
mod presenting;
mod safeguards;
mod steps;
mod studio;
mod support;
mod time;
mod tools;
mod worksheet;
