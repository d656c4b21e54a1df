//! Decides which part `serve` builds next, after an edit or a failure.

use std::collections::BTreeSet;
use std::path::Path;

use notify::{Event, EventKind};

use crate::notices::FONT_LICENCE;
use crate::site::{REPORT_SCRIPTS, REPORT_STYLE};

/// The watched paths, each with the parts to rebuild when it changes.
pub const WATCHED: [(&str, &[Part]); 12] = [
    ("static", &[Part::Files]),
    ("index.html", &[Part::Files]),
    ("docs/nodes.md", &[Part::Files]),
    ("docs/maelstrom.md", &[Part::Files]),
    ("examples/nodes", &[Part::Files]),
    ("lessons", &[Part::Lessons]),
    ("src", &[Part::Program]),
    ("crates", COMPILED),
    ("examples/studio", COMPILED),
    ("Cargo.toml", &Part::ALL),
    ("Cargo.lock", &Part::ALL),
    ("package-lock.json", &[Part::Editor, Part::Notices]),
];

/// Paths within the watched ones, each with the further parts that have a copy of it.
const COPIED: [(&str, &[Part]); 4] = [
    ("static/shared", &[Part::Editor, Part::LearnerCode]),
    (FONT_LICENCE, &[Part::Notices]),
    (REPORT_SCRIPTS, &[Part::Files]),
    (REPORT_STYLE, &[Part::Files]),
];

/// The parts that are made from the crates.
const COMPILED: &[Part] = &[Part::Program, Part::Lessons, Part::LearnerCode];

/// A part of the site that is built by itself. The order is that of building.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Part {
    Files,
    /// The page's program, and the site assembler that compiles the lessons.
    Program,
    /// The code editor. It is built before the lab opens, so that code can be written while the
    /// engine is built.
    Editor,
    Lessons,
    Notices,
    /// The Python engine and the other workers. The engine makes tapes and articles on demand.
    LearnerCode,
}

impl Part {
    const ALL: [Self; 6] = [
        Self::Files,
        Self::Program,
        Self::Editor,
        Self::Lessons,
        Self::Notices,
        Self::LearnerCode,
    ];

    /// Its step's name, in the page and the terminal.
    pub fn step(self) -> &'static str {
        match self {
            Self::Files => "Copying static files",
            Self::Editor => "Bundling the editor",
            Self::Program => "Building the page",
            Self::Lessons => "Compiling the lessons",
            Self::Notices => "Collecting licence notices",
            Self::LearnerCode => "Building the Python engine",
        }
    }

    /// Whether the lab cannot open without it.
    fn is_essential(self) -> bool {
        matches!(self, Self::Files | Self::Program | Self::Lessons)
    }
}

/// The parts that are not up to date.
pub struct Plan {
    pending: BTreeSet<Part>,
    failed: BTreeSet<Part>,
    is_open: bool,
}

impl Plan {
    /// A plan that builds every part, because nothing that an earlier server built is trusted.
    pub fn new() -> Self {
        Self {
            pending: Part::ALL.into(),
            failed: BTreeSet::new(),
            is_open: false,
        }
    }

    /// Adds what an edit has changed. It may have fixed anything, so failed parts are retried.
    pub fn add(&mut self, changed: BTreeSet<Part>) {
        if changed.is_empty() {
            return;
        }
        self.pending.extend(changed);
        self.pending.append(&mut self.failed);
    }

    /// The parts to build, in order.
    pub fn pending(&self) -> Vec<Part> {
        self.pending.iter().copied().collect()
    }

    /// Whether there is nothing to build until the next edit. That includes when an essential part
    /// has failed before the lab could open, so that a fix does not have to wait for the slow
    /// parts.
    pub fn is_idle(&self) -> bool {
        let is_blocked = !self.is_open && self.failed.iter().any(|part| part.is_essential());
        is_blocked || self.pending.is_empty()
    }

    /// Records a part's outcome, and returns whether the open pages should reload.
    pub fn finish(&mut self, part: Part, is_built: bool) -> bool {
        self.pending.remove(&part);
        if !is_built {
            self.failed.insert(part);
            return false;
        }
        let is_complete = !self.pending.iter().any(|part| part.is_essential());
        self.is_open |= is_complete && !self.failed.iter().any(|part| part.is_essential());
        // Reload only once every essential part is built, because a new program may be unable to
        // read the old lessons.
        self.is_open && is_complete && (part.is_essential() || part == Part::Editor)
    }

    pub fn is_open(&self) -> bool {
        self.is_open
    }

    pub fn has_failed(&self) -> bool {
        !self.failed.is_empty()
    }
}

/// The parts to rebuild after some files have changed.
pub fn changed_parts(root: &Path, events: impl Iterator<Item = Event>) -> BTreeSet<Part> {
    events
        // Building reads the files, which changes nothing.
        .filter(|event| !matches!(event.kind, EventKind::Access(_)))
        .flat_map(|event| event.paths)
        .filter_map(|path| Some(parts_of(path.strip_prefix(root).ok()?)))
        .flatten()
        .collect()
}

fn parts_of(path: &Path) -> Vec<Part> {
    if path.starts_with("src/workspace/code") && path.extension() == Some("js".as_ref()) {
        return vec![Part::Editor];
    }
    (WATCHED.iter().chain(&COPIED))
        .filter(|(source, _)| path.starts_with(source))
        .flat_map(|(_, parts)| parts.iter().copied())
        .collect()
}

#[cfg(test)]
mod tests {
    use std::{fs, iter};

    use faultline_release::Source;
    use notify::event::{AccessKind, ModifyKind};

    use super::*;
    use crate::context::Context;
    use crate::site::Site;

    /// Builds all that can be built, and returns the parts after which pages reload.
    fn reloads(plan: &mut Plan, broken: Option<Part>) -> Vec<Part> {
        let mut reloads = Vec::new();
        while !plan.is_idle() {
            let part = plan.pending()[0];
            if plan.finish(part, Some(part) != broken) {
                reloads.push(part);
            }
        }
        reloads
    }

    #[test]
    fn the_lab_opens_once_and_does_without_the_other_parts() {
        for broken in [None, Some(Part::Editor), Some(Part::LearnerCode)] {
            let mut plan = Plan::new();
            assert_eq!(reloads(&mut plan, broken), [Part::Lessons]);
            assert_eq!(plan.pending(), []);
            assert_eq!(plan.has_failed(), broken.is_some());
        }
    }

    #[test]
    fn a_failed_first_build_waits_for_any_edit_and_then_goes_on() {
        for broken in [Part::Files, Part::Program, Part::Lessons] {
            let mut plan = Plan::new();
            assert_eq!(reloads(&mut plan, Some(broken)), []);
            plan.add(BTreeSet::new());
            assert!(plan.is_idle() && !plan.is_open());
            plan.add([Part::Lessons].into());
            assert_eq!(plan.pending()[0], broken);
            assert_eq!(reloads(&mut plan, None), [Part::Lessons]);
            assert!(!plan.has_failed());
        }
    }

    #[test]
    fn pages_reload_once_when_the_program_and_the_lessons_have_both_changed() {
        let mut plan = Plan::new();
        reloads(&mut plan, None);
        plan.add([Part::Program, Part::Lessons, Part::LearnerCode].into());
        assert_eq!(reloads(&mut plan, None), [Part::Lessons]);
    }

    #[test]
    fn an_edit_rebuilds_only_the_parts_that_depend_on_its_file() {
        let parts = |kind, path: &str| {
            let event = Event::new(kind).add_path(Path::new("/f").join(path));
            let parts = changed_parts(Path::new("/f"), iter::once(event));
            parts.into_iter().collect::<Vec<_>>()
        };
        let changed = |path: &str| parts(EventKind::Modify(ModifyKind::Any), path);
        assert_eq!(changed("lessons/05-sharding/lesson.md"), [Part::Lessons]);
        assert_eq!(changed("static/page/base.css"), [Part::Files]);
        let all = [Part::Program, Part::Lessons, Part::LearnerCode];
        assert_eq!(changed("crates/simulator/sim/src/lib.rs"), all);
        assert_eq!(changed("examples/studio/shop.toml"), all);
        assert_eq!(changed(FONT_LICENCE), [Part::Files, Part::Notices]);
        assert_eq!(changed("docs/cli.md"), []);
        assert_eq!(changed("src/lib.rs"), [Part::Program]);
        assert_eq!(changed("src/workspace/code/editor.js"), [Part::Editor]);
        assert!(changed("static/shared/dom.js").contains(&Part::Editor));
        assert_eq!(changed("target/x"), []);
        let read = EventKind::Access(AccessKind::Any);
        assert_eq!(parts(read, "src/lib.rs"), []);
    }

    /// Copying fails if it needs a file that does not schedule it, because only those are there.
    #[test]
    fn every_file_that_is_copied_is_copied_again_after_an_edit() {
        let checkout = Context::new().unwrap();
        let scratch = checkout.target().join("tmp/copied-files");
        let _ = fs::remove_dir_all(&scratch);
        let reduced = Context {
            root: scratch.join("checkout"),
            ..Context::new().unwrap()
        };
        for (name, content) in Source::complete(&checkout.root).unwrap().files() {
            if parts_of(Path::new(name)).contains(&Part::Files) {
                let path = reduced.root.join(name);
                fs::create_dir_all(path.parent().unwrap()).unwrap();
                fs::write(path, content).unwrap();
            }
        }
        let site = scratch.join("site");
        Site::new(&reduced).copy_files_to(&site).unwrap();
        assert!(site.join("test/report/style.css").is_file());
    }
}
