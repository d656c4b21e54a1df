//! `cargo xtask test --changed`: which tests a change can affect.
//!
//! A package is affected by its own files and by those of its dependencies. Tests also read
//! lessons, the manual and other files, and start the command line, which no manifest shows, so
//! those are found by searching the source. A file about which nothing is known affects everything.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context as _, Result};

use crate::context::Context;
use crate::packages::{self, Package};
use crate::process;

const PAGE: &str = "faultline";
const CLI: &str = "faultline-cli";
const COURSE: &str = "faultline-compiler";
const INTEGRATION: &str = "faultline-integration";
const BROWSER: &str = "faultline-e2e";
/// The packages from which the site for the browser tests is built.
const SITE_PACKAGES: [&str; 9] = [
    PAGE,
    "faultline-assembler-wasm",
    "faultline-bind",
    "faultline-history-worker",
    "faultline-nodes-worker",
    "faultline-room-worker",
    "faultline-tapes",
    "faultline-worker",
    "xtask",
];
/// The browser tests that are not for the development site.
const SEPARATE_BROWSER_TESTS: [&str; 4] = [
    "tests/browser/any_browser",
    "tests/browser/published/",
    "tests/browser/webkit",
    "tests/figures",
];
/// The helpers that the tests of [`INTEGRATION`] include from other packages' tests.
const SHARED_HELPERS: [&str; 5] = [
    "crates/teaching/compiler/tests/it/fuzz",
    "crates/teaching/compiler/tests/it/lessons/",
    "crates/teaching/compiler/tests/it/table",
    "crates/teaching/compiler/tests/it/tiny",
    "crates/teaching/page/tests/it/support",
];
/// A filter that every test's name passes.
const ALL: &str = "";

/// The lesson files that are new, uncommitted, unpushed or part of the last commit, one to a line.
/// A query that git cannot answer, for lack of a remote or of history, adds none.
pub fn recent_lesson_files(context: &Context) -> String {
    let queries = [
        "ls-files --others",
        "diff --name-only HEAD",
        "diff --name-only HEAD~1",
        "diff --name-only --merge-base origin/main",
    ];
    let answer = |query| {
        let line = format!("git {query} -- lessons");
        process::output(&mut process::from_line(&line, &context.root))
    };
    Vec::from_iter(queries.into_iter().filter_map(answer)).join("\n")
}

/// The tests to run.
#[derive(Debug, Default, PartialEq)]
pub struct Scope {
    /// For each package, the filters (substrings of test names) that select its tests.
    tests: BTreeMap<String, BTreeSet<String>>,
    /// The lessons to lint, unless all the tests of their crate run.
    pub lessons: BTreeSet<String>,
    /// Whether any JavaScript or Python has changed.
    pub has_scripts: bool,
    /// Whether any Rust has changed.
    pub has_rust: bool,
}

impl Scope {
    /// The tests affected by the changes since a commit, by default the one at which this branch
    /// left its upstream or `origin/main`. None if the changes may affect any test.
    pub fn of_changes(context: &Context, since: Option<&str>) -> Result<Option<Self>> {
        let git = |line: &str| process::from_line(&format!("git {line}"), &context.root);
        let fork = |branch| process::output(&mut git(&format!("merge-base HEAD {branch}")));
        let base = since.map(str::to_owned).or_else(|| fork("@{upstream}"));
        let base = base
            .or_else(|| fork("origin/main"))
            .unwrap_or("HEAD".to_owned());
        let changed = process::capture(git("diff -z --name-only --no-renames").args([&base, "--"]))
            .context("--changed needs a git checkout, and a commit that it has")?;
        let new = process::capture(&mut git("ls-files -z --others --exclude-standard"))?;
        let files: Vec<_> = [&changed, &new]
            .map(|list| list.split_terminator('\0'))
            .into_iter()
            .flatten()
            .collect();
        Self::of(context, &files)
    }

    fn of(context: &Context, files: &[&str]) -> Result<Option<Self>> {
        let packages = packages::all(context)?;
        let mut scope = Self::default();
        let mut edited = BTreeSet::new();
        for file in files {
            let extension = file.rsplit('.').next().unwrap_or_default();
            scope.has_scripts |= ["js", "mjs", "ts", "json", "py", "pyi"].contains(&extension);
            scope.has_rust |= extension == "rs" || file.ends_with("Cargo.toml");
            // Always run xtask's tests, which check the documents and the layout of the whole
            // repository in seconds.
            scope.add("xtask", ALL);
            match file.split('/').collect::<Vec<_>>()[..] {
                ["lessons", slug, _, ..] => scope.add_lesson(context, &packages, slug),
                ["docs", ..] | [_] if extension == "md" => {
                    // The CLI's `manual::` tests read every page of the manual.
                    scope.add(CLI, "manual::");
                    scope.add_readers(context, &packages, file);
                }
                ["static", ..] | ["index.html"] => {
                    scope.add(CLI, "site::");
                    scope.add(BROWSER, ALL);
                    scope.add_readers(context, &packages, file);
                }
                _ => match owner(&packages, file) {
                    Some((package, path)) if path.starts_with("tests/") => {
                        scope.add_tests_in(package, path);
                    }
                    Some((package, _)) => drop(edited.insert(package)),
                    None => return Ok(None),
                },
            }
        }
        if scope.has_rust {
            // The `invariants::` tests search the source of other crates.
            scope.add("faultline-sim", "invariants::");
        }
        let rebuilt = with_dependants(&packages, edited);
        for package in &packages {
            let mut used = package.test_dependencies.iter().chain([&package.name]);
            if used.any(|name| rebuilt.contains(&**name)) {
                scope.add(&package.name, ALL);
            }
        }
        if files
            .iter()
            .any(|file| SHARED_HELPERS.iter().any(|start| file.starts_with(start)))
        {
            scope.add(INTEGRATION, ALL);
        }
        if SITE_PACKAGES.iter().any(|name| rebuilt.contains(name)) {
            scope.add(BROWSER, ALL);
        } else if rebuilt.contains(CLI) {
            scope.add_tests_naming(context, &packages, "support::cli");
        }
        Ok(Some(scope))
    }

    /// The filters for a package's tests: none to skip them, and an empty list to run them all.
    pub fn filters(&self, package: &str) -> Option<Vec<String>> {
        let filters = self.tests.get(package)?;
        let needed = filters.iter().filter(|_| !filters.contains(ALL));
        Some(needed.cloned().collect())
    }

    /// Like `filters`, for the browser tests.
    pub fn browser_filters(&self) -> Option<Vec<String>> {
        self.filters(BROWSER)
    }

    /// Whether any of the wasm-bindgen tests can be affected.
    pub fn has_wasm_tests(&self) -> bool {
        let is_affected = |package| self.tests.contains_key(package);
        self.browser_filters().is_some()
            || [PAGE, "faultline-conformance"].into_iter().any(is_affected)
    }

    fn add(&mut self, package: &str, filter: &str) {
        let filters = self.tests.entry(package.to_owned()).or_default();
        filters.insert(filter.to_owned());
    }

    fn add_tests_in(&mut self, package: &str, path: &str) {
        let is_separate = package == BROWSER
            && SEPARATE_BROWSER_TESTS
                .iter()
                .any(|start| path.starts_with(start));
        if !is_separate {
            self.add(package, &filter_of(path));
        }
    }

    fn add_lesson(&mut self, context: &Context, packages: &[Package], slug: &str) {
        if self.lessons.insert(slug.to_owned()) {
            self.add(COURSE, "lessons::");
            self.add(INTEGRATION, "lessons::");
            self.add(CLI, "manual::");
            self.add(BROWSER, "every_lesson::");
            self.add_tests_naming(context, packages, slug);
        }
    }

    /// Adds the tests whose source mentions a file's path in a string. If the mention is in a
    /// crate's own source, any of its unit tests or documentation examples may read the file.
    fn add_readers(&mut self, context: &Context, packages: &[Package], file: &str) {
        let naming = |before| files_with(context, &format!("{before}{file}\""), "*.rs");
        for reader in ['"', '/'].into_iter().flat_map(naming) {
            match owner(packages, &reader) {
                Some((package, path)) if path.starts_with("tests/") => {
                    self.add_tests_in(package, path);
                }
                Some(("xtask", _)) | None => {}
                Some((package, _)) => {
                    self.add(package, ALL);
                    self.has_rust = true;
                }
            }
        }
    }

    fn add_tests_naming(&mut self, context: &Context, packages: &[Package], text: &str) {
        for file in files_with(context, text, "*/tests/*.rs") {
            if let Some((package, path)) = owner(packages, &file) {
                self.add_tests_in(package, path);
            }
        }
    }
}

fn files_with(context: &Context, text: &str, pattern: &str) -> Vec<String> {
    let mut grep = process::from_line("git grep --files-with-matches -F -e", &context.root);
    let found = process::output(grep.args([text, "--", pattern])).unwrap_or_default();
    found.lines().map(str::to_owned).collect()
}

/// The package that a file belongs to, and its path from there.
fn owner<'a>(packages: &'a [Package], file: &'a str) -> Option<(&'a str, &'a str)> {
    if ["src/", "tests/card.rs", "tests/components/"]
        .iter()
        .any(|start| file.starts_with(start))
    {
        return Some((PAGE, file));
    }
    let mut others = packages.iter().filter(|package| package.name != PAGE);
    others.find_map(|package| Some((&*package.name, file.strip_prefix(&package.folder)?)))
}

/// The filter for the tests that a file in a package's `tests` folder can affect.
fn filter_of(path: &str) -> String {
    let shared = ["main", "common", "engine", "scratch", "support", "table"];
    match path
        .strip_suffix(".rs")
        .unwrap_or_default()
        .split('/')
        .collect::<Vec<_>>()[..]
    {
        ["tests", "it" | "browser", module, ..] if !shared.contains(&module) => {
            format!("{module}::")
        }
        _ => ALL.to_owned(),
    }
}

fn with_dependants<'a>(packages: &'a [Package], mut names: BTreeSet<&'a str>) -> BTreeSet<&'a str> {
    while let Some(next) = packages.iter().find(|package| {
        !names.contains(&*package.name)
            && package
                .dependencies
                .iter()
                .any(|name| names.contains(&**name))
    }) {
        names.insert(&next.name);
    }
    names
}

#[cfg(test)]
mod tests {
    use super::*;

    fn scope(file: &str) -> Option<Scope> {
        Scope::of(&Context::new().unwrap(), &[file]).unwrap()
    }

    fn runs_all(scope: &Scope, package: &str) -> bool {
        scope
            .filters(package)
            .is_some_and(|filters| filters.is_empty())
    }

    fn runs_only_some(scope: &Scope, package: &str, among: &str) -> bool {
        (scope.filters(package)).is_some_and(|filters| filters.contains(&among.to_owned()))
    }

    #[test]
    fn a_crate_affects_those_above_it_and_no_others() {
        let scope = scope("crates/protocols/load/src/lib.rs").unwrap();
        for package in [
            "faultline-load",
            "faultline-systems",
            "faultline-script",
            CLI,
            BROWSER,
        ] {
            assert!(runs_all(&scope, package), "{package}");
        }
        assert!(runs_only_some(&scope, "faultline-sim", "invariants::"));
        for package in ["faultline-consensus", "faultline-history"] {
            assert_eq!(scope.filters(package), None, "{package}");
        }
        assert!(scope.has_rust && !scope.has_scripts);
    }

    #[test]
    fn the_command_line_affects_only_the_browser_tests_that_start_it() {
        let scope = scope("crates/cli/src/main.rs").unwrap();
        assert!(runs_all(&scope, CLI) && runs_only_some(&scope, BROWSER, "node_report::"));
        assert_eq!(scope.filters(COURSE), None);
    }

    #[test]
    fn a_test_a_lesson_or_a_document_affects_little() {
        let test = scope("crates/cli/tests/it/external/go.rs").unwrap();
        assert_eq!(test.filters(CLI).unwrap(), ["external::"]);
        let lesson = scope("lessons/36-counter/lesson.md").unwrap();
        assert!(lesson.lessons.iter().eq(["36-counter"]) && !lesson.has_rust);
        assert!(runs_only_some(&lesson, COURSE, "lessons::"));
        assert_eq!(lesson.filters("faultline-sim"), None);
        let published = scope("tests/e2e/tests/browser/published/size.rs").unwrap();
        assert_eq!(published.browser_filters(), None);
        let document = scope("docs/cli.md").unwrap();
        assert!(runs_only_some(&document, CLI, "manual::") && runs_all(&document, "xtask"));
        assert_eq!(
            [test.browser_filters(), document.browser_filters()],
            [None, None]
        );
    }

    #[test]
    fn a_page_of_the_manual_affects_the_tests_that_read_it() {
        for (page, package, module) in [
            ("docs/api.md", "faultline-script", "reference::"),
            ("docs/briefs.md", COURSE, "brief_lint::"),
            ("docs/lessons.md", COURSE, "lint::"),
            ("docs/maelstrom.md", CLI, "glomers::"),
            ("docs/protocol-reference.md", CLI, "load::"),
            (
                "docs/protocol-reference.md",
                INTEGRATION,
                "protocol_pictures::",
            ),
            ("docs/protocols.md", CLI, "protocol::"),
            ("docs/studio-reference.md", "faultline-studio", "design::"),
            ("docs/course-plans.md", COURSE, "teaching_plans::"),
            ("CHANGELOG.md", CLI, "compat::"),
        ] {
            let scope = scope(page).unwrap();
            assert!(runs_only_some(&scope, package, module), "{page}");
        }
        // That guide's examples are documentation tests, so it counts as Rust.
        assert!(scope("docs/systems.md").unwrap().has_rust);
        let style = scope("static/page/base.css").unwrap();
        assert!(runs_all(&style, "faultline-page"));
    }

    #[test]
    fn any_other_file_affects_everything() {
        for file in [
            "Cargo.lock",
            "lessons/course.toml",
            "tests/compat/v3/new.json",
            "crates/python/rustpython-derive/src/lib.rs",
        ] {
            assert_eq!(scope(file), None, "{file}");
        }
    }
}
