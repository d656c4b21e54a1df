//! `.github/scripts/program.sh`, with which a fork reuses its build. A script stands in for `gh`.

use std::path::Path;

use faultline_release::Source;

use crate::github;
use crate::scratch::Scratch;
use crate::site::{fails, succeeds};

/// A repository with these files, all empty.
fn fork<'a>(name: &str, files: impl IntoIterator<Item = &'a str>) -> Scratch {
    let scratch = Scratch::new(name);
    files.into_iter().for_each(|file| scratch.write(file, ""));
    succeeds(scratch.shell("git init --quiet && git add --force ."));
    github::install(&scratch);
    scratch
}

#[test]
fn a_build_is_reused_until_the_source_changes() {
    let files = ["crates/cli/src/main.rs", "lessons/course.toml", "README.md"];
    let scratch = fork("kept-program", files);
    let is_found = || {
        scratch.write("output", "");
        succeeds(scratch.shell("rm -rf got; GITHUB_OUTPUT=output program fetch got"));
        scratch.read("output") == "found=true\n"
    };
    let change = |file: &str, text: &str| {
        scratch.write(file, text);
        succeeds(scratch.shell(&format!("git add {file}")));
    };
    scratch.install("faultline", "touch \"${0%/*}/$1\"");
    scratch.write("dist/index.html", "The page.");
    let build = "rm -rf built packed; program pack bin/faultline dist built packed
        echo >> runs
        GITHUB_RUN_ID=$(grep -c '' runs) GITHUB_RUN_ATTEMPT=1 program keep packed/*";
    succeeds(scratch.shell("gh release create v1.0.0; gh release create build-of-my-own"));
    assert!(!is_found());
    succeeds(scratch.shell(build));
    change("lessons/course.toml", "title = 'Ours'");
    change("README.md", "Ours.");
    assert!(is_found());
    assert_eq!(scratch.read("got/page/index.html"), "The page.");
    succeeds(scratch.shell("test -x got/faultline && test -f got/prepare-archive"));

    // Only the latest three builds are kept, so the first has been deleted by the time the loop
    // returns to its source, the empty file.
    for version in ["1", "2", "3", ""] {
        change("crates/cli/src/main.rs", version);
        assert!(!is_found());
        succeeds(scratch.shell(build));
        assert!(is_found());
    }
    for (version, is_kept) in [("1", false), ("2", true), ("3", true)] {
        change("crates/cli/src/main.rs", version);
        assert_eq!(is_found(), is_kept, "{version}");
    }
    let tags = scratch.shell("ls github/tags").out;
    assert_eq!(tags, scratch.shell("ls github/releases").out);
    assert_eq!(tags.lines().count(), 5, "{tags}");
    assert!(tags.contains("v1.0.0") && tags.contains("build-of-my-own"));
    fails(scratch.shell("program fetsh"), 2, "usage");
}

#[test]
fn a_builds_name_depends_on_all_the_pages_source() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let source = Source::of_page(&root).unwrap();
    let files = source.files().iter().filter(|(_, text)| !text.is_empty());
    let names: Vec<_> = files.map(|(name, _)| name.as_str()).collect();
    let scratch = fork("kept-sources", names.iter().copied());
    let listed = succeeds(scratch.shell("program sources")).out;
    for name in names {
        assert!(listed.contains(&format!("\t{name}\n")), "{name}");
    }
}
