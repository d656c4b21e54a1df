//! `faultline new --course`, and the commands of its workflow. A script stands in for `gh`.

use std::fs;
use std::path::Path;

use crate::github;
use crate::scratch::{Reply, Scratch};
use crate::site::{Published, copy_lesson, edit, fails, succeeds, write_page};

const NEW: &str = "new . --course --release-from";
const WORKFLOW: &str = ".github/workflows/pages.yml";
const RELEASE: &str = concat!("v", env!("CARGO_PKG_VERSION"));

/// Drafts a release, with an archive whose program calls the real one, which is too large to pack.
fn draft_release(scratch: &Scratch) {
    write_page(scratch);
    let program = format!(
        "if [ $1 = site ]; then set -- \"$@\" --page \"${{0%/*}}/page\"; fi\n\
         XDG_CACHE_HOME=$HERE/cache exec '{}' \"$@\"",
        env!("CARGO_BIN_EXE_faultline")
    );
    scratch.install("faultline", &program);
    github::install(scratch);
    succeeds(scratch.shell(
        "name=faultline-1.2.3-x86_64-linux; mkdir -p release/$name
         mv bin/faultline page release/$name; tar -C release -czf release/$name.tar.gz $name",
    ));
    succeeds(scratch.shell(&format!(
        "gh release create {RELEASE} --draft release/*.tar.gz"
    )));
}

fn publish_release(scratch: &Scratch) {
    succeeds(scratch.shell(&format!("gh release edit {RELEASE} --draft=false")));
}

/// Runs the workflow's `run` blocks in turn, with its `FAULTLINE_` variables.
fn run_workflow(scratch: &Scratch) -> Reply {
    let mut script = "export RUNNER_TEMP=$(mktemp -d \"$HERE/temp.XXXX\")
        export GITHUB_PATH=$RUNNER_TEMP/path SITE_URL=https://uni.example/cs425
        export GITHUB_REPOSITORY=uni/cs425; touch \"$GITHUB_PATH\"\n"
        .to_owned();
    let workflow = scratch.read(WORKFLOW);
    for line in workflow.lines() {
        if line.starts_with("  FAULTLINE_") {
            script += &format!("export {}\n", line.replace(": ", "="));
        }
    }
    for step in workflow.split("run: |\n").skip(1) {
        let block = step
            .lines()
            .take_while(|line| line.starts_with("          "));
        let block = Vec::from_iter(block).join("\n");
        script += &format!("(\n{block}\n)\nPATH=$(cat \"$GITHUB_PATH\"):$PATH\n");
    }
    scratch.shell(&script)
}

#[test]
fn the_workflow_publishes_a_changed_sentence_and_stops_at_a_mistake() {
    let scratch = Scratch::new("course-workflow");
    draft_release(&scratch);
    succeeds(scratch.call(&format!("{NEW} https://github.com/uni/faultline.git")));
    edit(
        &scratch,
        "lessons/course.toml",
        "[\"all\"]",
        "[\"01-nodes\"]",
    );
    fails(run_workflow(&scratch), 1, "Pages is not set up");
    scratch.write("github/pages", "legacy");
    fails(run_workflow(&scratch), 1, "Pages is not set up");
    scratch.write("github/pages", "workflow");
    fails(run_workflow(&scratch), 1, "must be published, not a draft");
    publish_release(&scratch);
    let reply = succeeds(run_workflow(&scratch));
    assert!(reply.out.contains("Wrote 1 lesson "), "{reply:?}");
    assert!(scratch.read("public/sitemap.xml").contains("/cs425/read/"));

    let built_in = concat!(env!("CARGO_MANIFEST_DIR"), "/../../lessons/01-nodes");
    copy_lesson(&scratch, built_in, "01-nodes");
    let text = "lessons/01-nodes/lesson.md";
    edit(&scratch, text, "has lost power", "has been unplugged");
    succeeds(run_workflow(&scratch));
    assert!(Published::read(&scratch).has("has been unplugged"));

    scratch.write("lessons/01-nodes/lesson.toml", "title =");
    fails(run_workflow(&scratch), 1, "lesson.toml:1:");
    edit(&scratch, WORKFLOW, "uni/faultline", "uni/other");
    fails(run_workflow(&scratch), 1, "must be published, not a draft");
}

#[test]
fn the_workflow_of_release_0_6_0_can_upgrade_to_this_one() {
    let scratch = Scratch::new("course-upgrade");
    draft_release(&scratch);
    publish_release(&scratch);
    let workflow = include_str!("../../../../tests/compat/b49450f4/pages.yml");
    scratch.write(WORKFLOW, workflow.replace("v0.6.0", RELEASE));
    edit(&scratch, WORKFLOW, "my-university/", "uni/");
    scratch.write("lessons/course.toml", "include = ['01-nodes']");
    let reply = succeeds(run_workflow(&scratch));
    assert!(reply.out.contains("Wrote 1 lesson "), "{reply:?}");
}

/// Choosing the source for GitHub Pages does not start the workflow, so instructions that end there
/// would publish nothing.
#[test]
fn all_instructions_run_the_workflow_after_choosing_the_source() {
    let scratch = Scratch::new("course-steps");
    let message = succeeds(scratch.call(&format!("{NEW} uni/faultline"))).out;
    let read_repository_file = |file: &str| {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
        fs::read_to_string(root.join(file)).unwrap()
    };
    let generated = [message, scratch.read("README.md"), scratch.read(WORKFLOW)];
    for text in generated
        .into_iter()
        .chain(["docs/hosting.md", WORKFLOW].map(read_repository_file))
    {
        let plain = text.replace('*', "");
        let (_, rest) = plain.split_once("Source: GitHub Actions").expect(&text);
        let mut next = rest.lines().take(2);
        assert!(next.any(|line| line.contains("Run workflow")), "{text}");
        assert!(text.contains("GitHub Pro, Team or Enterprise"), "{text}");
    }
}

#[test]
fn starting_a_course_changes_no_file() {
    let scratch = Scratch::new("course-start");
    fails(
        scratch.call("new . --course"),
        2,
        "--release-from <OWNER/REPOSITORY>\n",
    );
    for repository in ["faultline", "a/b/c", "a/$(id)", "a/b\"", "a/..", "/b"] {
        let reply = scratch.call(&format!("{NEW} {repository}"));
        fails(reply, 2, "such as my-university/faultline");
    }
    scratch.write("README.md", "Mine.");
    succeeds(scratch.call(&format!("{NEW} uni/faultline")));
    assert_eq!(scratch.read("README.md"), "Mine.");
    fails(
        scratch.call(&format!("{NEW} uni/other")),
        2,
        "exists already",
    );
    assert!(scratch.read(WORKFLOW).contains("\"uni/faultline\""));
    let inside = "new lessons --course --release-from uni/faultline";
    fails(scratch.call(inside), 2, "is a lessons folder");
}

/// A repository whose course has only Bully.
fn with_bully(name: &str) -> (Scratch, &'static str) {
    let scratch = Scratch::new(name);
    let course = "title = \"Programación distribuida\"\ninclude = [\"09-bully\"]\n";
    scratch.write("lessons/course.toml", course);
    (scratch, course)
}

#[test]
fn a_course_file_that_windows_has_saved_is_read_or_refused_but_never_passed_over() {
    const COMMANDS: [&str; 6] = [
        "lint",
        "lint .",
        "handout 09-bully",
        "handout 09-bully --lessons .",
        "run 09-bully",
        "new payments",
    ];
    let (scratch, course) = with_bully("course-windows");
    let file = scratch.0.join("lessons/course.toml");
    let units = course.encode_utf16().flat_map(u16::to_le_bytes);
    fs::write(
        &file,
        [0xff, 0xfe].into_iter().chain(units).collect::<Vec<_>>(),
    )
    .unwrap();
    fails(scratch.call("handout 08-gossip"), 2, "allowed: 09-bully");

    let ansi = course.chars().map(|letter| u8::try_from(letter).unwrap());
    fs::write(&file, ansi.collect::<Vec<_>>()).unwrap();
    for command in COMMANDS {
        fails(
            scratch.call(command),
            1,
            "course.toml: line 1 is neither UTF-8",
        );
    }

    fs::remove_file(&file).unwrap();
    scratch.write("lessons/course.toml.txt", course);
    let start = format!("{NEW} uni/faultline");
    for command in COMMANDS.into_iter().chain([&*start]) {
        fails(
            scratch.call(command),
            1,
            "course.toml.txt must be named course.toml",
        );
    }
    assert!(!file.exists());

    let download = file.with_file_name("course (1).toml");
    fs::rename(file.with_file_name("course.toml.txt"), download).unwrap();
    fails(scratch.call("lint"), 1, "course (1).toml must be named");
}

#[test]
fn edits_beside_the_lessons_folder_are_reported_until_the_course_has_them() {
    let (scratch, _) = with_bully("course-stray");
    scratch.write("pyproject.toml", "[project]\nname = \"homework\"\n");
    let edits = "format = 9\nlesson = \"09-bully\"\n[about]\ntitle = \"Elecciones\"\n";
    scratch.write(
        "gossip-story.edits.toml",
        "format = 9\nlesson = \"gossip\"\n[story]\nsystem = \"gossip\"\n",
    );
    for stray in [
        "09-bully.edits (1).toml",
        "edits/09-bully.edits.toml",
        "week-3.toml",
    ] {
        scratch.write(stray, edits);
        let expected_text = format!("{stray}:1:1: these edits are not used");
        fails(scratch.call("lint"), 1, &expected_text);
        fails(scratch.call("lint lessons"), 1, &expected_text);
        assert!(
            succeeds(scratch.call("handout 09-bully"))
                .err
                .contains(&expected_text)
        );
    }
    scratch.write("lessons/edits/09-bully.edits.toml", edits);
    succeeds(scratch.call("lint"));
}
