//! Helpers that several tests share: operating a lesson, and checking what is on the screen.

pub mod canary;
pub mod cli;
pub mod clock;
pub mod course;
pub mod goal;
pub mod keyboard;
pub mod layout;
pub mod lesson;
pub mod overprint;
pub mod pixels;
pub mod route;
pub mod run;
pub mod saved;
pub mod site;
pub mod stage;
