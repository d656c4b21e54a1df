//! A lesson between reading and linting.

use faultline_curriculum::Lesson;
use faultline_parser::Source;
use faultline_parser::manifest::Manifest;

/// A lesson as read, with where its parts stand in its files.
pub(crate) struct Draft<'a> {
    pub lesson: Lesson,
    pub manifest: Manifest,
    pub toml: Source<'a>,
    pub md: Source<'a>,
    /// Programs that must not do what a step asks for.
    pub wrong_programs: Vec<Source<'a>>,
}
