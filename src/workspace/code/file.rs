//! The file that the editor holds. A lesson with a protocol written in Python can have two,
//! `protocol.py` and the learner's own program, each with its own version history.

use faultline_saved_work::history;
use faultline_session::{Session, is_protocol};
use faultline_systems::{SystemInfo, protocol};

use crate::app::storage::Local;
use crate::content::LessonRef;

/// A file of a lesson.
#[derive(Clone)]
pub struct File {
    lesson: LessonRef,
    system: &'static SystemInfo,
    /// It is `protocol.py` rather than the learner's own program.
    pub is_protocol: bool,
}

impl File {
    /// The file that a program belongs in, at the session's step.
    pub fn of(lesson: &LessonRef, session: &Session, code: &str) -> Self {
        let programs = lesson.0.code.as_ref();
        let has_exercise = programs.is_some_and(|programs| !programs.starter.is_empty());
        Self {
            lesson: lesson.clone(),
            system: session.system(),
            is_protocol: session.is_about_protocol() && (!has_exercise || is_protocol(code)),
        }
    }

    /// The `protocol.py` that this file builds on, if any.
    pub fn protocol(&self) -> Option<&'static str> {
        let protocol = self.system.protocol.filter(|_| !self.is_protocol)?;
        Some(&protocol.source)
    }

    /// Whether a program may replace the editor's text. The protocol's source never replaces an
    /// exercise.
    pub fn accepts(&self, code: &str) -> bool {
        !code.is_empty() && (self.protocol().is_none() || !is_protocol(code))
    }

    /// The file's name, such as `cut_cable.py` for the program of `34-cut-cable`.
    pub fn name(&self) -> String {
        let is_prefix = |letter: char| !letter.is_ascii_alphabetic();
        match self.lesson.0.slug.trim_start_matches(is_prefix) {
            _ if self.is_protocol => protocol::FILE.to_owned(),
            "" => "program.py".to_owned(),
            name => format!("{}.py", name.replace('-', "_")),
        }
    }

    /// The name under which `api.json` lists what it can use.
    pub fn api(&self) -> &'static str {
        match self.system.protocol {
            Some(_) => "protocol",
            None => self.system.name,
        }
    }

    /// The name of its version history.
    pub fn key(&self) -> String {
        if self.is_protocol {
            history::of_protocol(self.system.name)
        } else {
            self.lesson.0.slug.clone()
        }
    }

    /// The learner's latest text for this file; empty if there is none.
    pub fn latest_text(&self) -> String {
        history::latest(&Local, &self.key())
    }

    /// The text that the editor opens with. This is the running program, so that the editor matches
    /// the stage; failing that, the learner's latest text; failing that, the original.
    pub fn first_text(&self, running: &str) -> String {
        let latest = self.latest_text();
        let original = self.original();
        // When the learner returns to an exercise from the steps about the protocol, the running
        // program is the protocol or the starter code. Prefer their latest text to those, so that
        // their work is not hidden.
        let is_start = self
            .protocol()
            .is_some_and(|protocol| running == protocol || running == original);
        if !running.is_empty() && !is_start {
            running.to_owned()
        } else if latest.is_empty() {
            original
        } else {
            latest
        }
    }

    /// Whether a text is one that the lesson itself starts from.
    pub fn is_given(&self, text: &str) -> bool {
        let mut examples = self.lesson.0.code.iter().flat_map(|code| &code.examples);
        text == self.original()
            || text == self.lesson.0.opening.code
            || (self.lesson.0.steps.iter()).any(|step| step.action.code == text)
            || examples.any(|example| example.code == text)
    }

    /// Whether a program that the page opens with is neither the lesson's nor the learner's latest.
    pub fn is_from_link(&self, running: &str) -> bool {
        self.accepts(running) && !self.is_given(running) && running != self.latest_text()
    }

    /// The text that *Reset* restores.
    pub fn original(&self) -> String {
        match &self.lesson.0.code {
            _ if self.is_protocol => self.system.source().to_owned(),
            Some(code) if !code.starter.is_empty() => code.starter.clone(),
            Some(code) if !code.examples.is_empty() => code.examples[0].code.clone(),
            _ => self.template(),
        }
    }

    /// A program to begin with, where a lesson has none: the first function that the system asks for.
    fn template(&self) -> String {
        let code = self.system.code.as_ref();
        let first = code.and_then(|code| code.functions.first());
        first.map_or_else(String::new, |function| {
            format!(
                "# {}\ndef {}:\n    return None\n",
                function.help, function.usage
            )
        })
    }

    /// Texts that can be loaded, each with a label: the lesson's, and what the learner wrote last
    /// if that is not in the editor.
    pub fn choices(&self, current_text: &str) -> Vec<(String, String)> {
        let examples = self.lesson.0.code.iter().flat_map(|code| &code.examples);
        let examples = examples.filter(|example| {
            self.system.protocol.is_none() || is_protocol(&example.code) == self.is_protocol
        });
        let examples = examples.map(|example| (example.label.clone(), example.code.clone()));
        let latest =
            Some(self.latest_text()).filter(|code| !code.is_empty() && code != current_text);
        examples
            .chain(latest.map(|code| ("Your latest code".to_owned(), code)))
            .collect()
    }
}
