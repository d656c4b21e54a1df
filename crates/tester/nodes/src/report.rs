//! The outcome of a test as one sentence, and as a self-contained page.
//!
//! This module decides what happened and which messages show it. The page's script only lays those
//! messages out for the reader's screen.

mod body;
mod page;
mod story;
mod words;

use faultline_sim::Time;

use crate::{Outcome, Summary};

use story::Story;

/// The report of one run.
pub struct Report<'a> {
    outcome: &'a Outcome,
    story: Story,
    program: String,
    language: String,
    runs: Vec<Summary>,
    /// How many faults there were before shrinking, and whether each of the rest is needed.
    shrunk: Option<(usize, bool)>,
    warning: Option<String>,
    command: String,
    recording: Vec<u8>,
    site: String,
}

impl<'a> Report<'a> {
    /// Works out what happened to a program, which is named as the user named it.
    pub fn new(outcome: &'a Outcome, program: &str) -> Self {
        Self {
            outcome,
            story: Story::new(outcome),
            program: program.into(),
            language: String::new(),
            runs: Vec::new(),
            shrunk: None,
            warning: None,
            command: String::new(),
            recording: Vec::new(),
            site: String::new(),
        }
    }

    /// Names the program's language, such as "Go".
    #[must_use]
    pub fn language(mut self, language: &str) -> Self {
        self.language = language.into();
        self
    }

    /// Lists every run of the test, including this one.
    #[must_use]
    pub fn runs(mut self, runs: &[Summary]) -> Self {
        self.runs = runs.into();
        self
    }

    /// Says that the run was [shrunk](crate::Shrunk).
    #[must_use]
    pub fn shrunk(mut self, faults_before: usize, is_minimal: bool) -> Self {
        self.shrunk = Some((faults_before, is_minimal));
        self
    }

    /// Shows a sentence under the verdict, such as one that says how far to trust the figures.
    #[must_use]
    pub fn warning(mut self, sentence: &str) -> Self {
        self.warning = Some(sentence.into());
        self
    }

    /// Gives the command that runs the test again.
    #[must_use]
    pub fn command(mut self, command: &str) -> Self {
        self.command = command.into();
        self
    }

    /// Embeds the run's file. Beyond 8 MiB, the page asks the reader to open that file instead.
    #[must_use]
    pub fn recording(mut self, recording: &[u8]) -> Self {
        self.recording = recording.into();
        self
    }

    /// Gives the address of the site that steps through the run. Only HTTP and HTTPS are accepted.
    #[must_use]
    pub fn site(mut self, url: &str) -> Self {
        if url.starts_with("http://") || url.starts_with("https://") {
            self.site = url.split('#').next().unwrap_or(url).into();
        }
        self
    }

    /// The verdict in one sentence, with its cause if the messages prove one.
    pub fn headline(&self) -> String {
        self.story.headline.clone()
    }

    /// Further hints for finding the bug, such as the last message that a crashed node read.
    pub fn notes(&self) -> &[String] {
        &self.story.notes
    }

    /// Where stepping through the run should start.
    pub fn moment(&self) -> Time {
        self.story.moment(self.outcome)
    }

    /// The page.
    pub fn html(&self) -> String {
        page::html(self)
    }
}
