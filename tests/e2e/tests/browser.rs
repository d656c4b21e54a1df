//! The finished page in a real browser; one module for each concern.

mod browser {
    /// The tests that every browser must pass; `cargo xtask test --browser firefox` runs them.
    mod any_browser;
    mod around;
    mod article;
    mod backup_offer;
    mod briefs;
    mod calm;
    mod canary;
    mod charts;
    mod code;
    mod compare;
    mod conformance;
    mod console;
    mod damaged_link;
    mod debugger;
    mod device;
    mod engine;
    mod every_lesson;
    mod explore;
    mod faults;
    mod first_build;
    mod first_frame;
    mod first_sight;
    mod focus_events;
    mod glossary;
    mod goals;
    mod handout;
    mod hashes;
    mod history;
    mod history_checker;
    mod home;
    mod incidents;
    mod keys;
    mod lab;
    mod lecture;
    mod link;
    mod messages;
    mod node_report;
    mod node_test;
    mod panic;
    mod practice;
    mod preflight;
    mod present;
    mod projector;
    mod protocol;
    mod python;
    /// The tests that only apply to the published site; `cargo xtask test --full` runs them.
    mod published {
        mod offline;
        mod opening;
        mod size;
    }
    mod editor;
    mod random_walk;
    mod share;
    mod site_menu;
    mod stage;
    mod start;
    mod stored;
    mod story;
    mod studio;
    mod suites;
    mod support;
    mod sweeps;
    mod time;
    mod timeline;
    mod translated;
    mod trunk;
    /// `cargo xtask test --browser webkit` runs these.
    mod webkit;
    mod workspace;
}
