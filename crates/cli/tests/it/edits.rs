//! Tests a lesson's edited copy on the command line, both as an edits file in a course and as a
//! link.

use crate::scratch::{Scratch, pinned};
use crate::site::{Published, SITE, course, edit, fails, succeeds, write_page};

const FILE: &str = "lessons/edits/09-bully.edits.toml";
const SAMPLE: &str = include_str!("../../../../tests/compat/v9/09-bully.edits.toml");
const LINK: &str = include_str!("../../../../tests/compat/v9/link.txt");

#[test]
fn lint_and_site_apply_a_file_of_edits() {
    let scratch = course("edits");
    edit(
        &scratch,
        "lessons/course.toml",
        "include = [",
        "include = ['09-bully', ",
    );
    scratch.write(FILE, SAMPLE);
    succeeds(scratch.call(SITE));
    assert!(Published::read(&scratch).has("Zwei Knoten fallen aus."));

    edit(
        &scratch,
        FILE,
        "id = \"silence\"",
        "id = \"silence\"\noriginal = \"0\"",
    );
    let reply = succeeds(scratch.call("lint"));
    assert!(
        reply.err.contains("has changed since you edited it"),
        "{reply:?}"
    );

    edit(&scratch, FILE, "answer = \"B\"\nnotes", "notes");
    for command in [SITE, "lint"] {
        fails(
            scratch.call(command),
            1,
            "09-bully.edits.toml:15:11: step \"silence\", options: Mark",
        );
    }
}

#[test]
fn a_course_of_release_0_6_0_is_published_with_its_edits() {
    let scratch = Scratch::new("edits-released");
    write_page(&scratch);
    for (name, text) in
        faultline_compiler::course_files::read_folder(&pinned("b49450f4/lessons")).unwrap()
    {
        scratch.write(&format!("lessons/{name}"), text);
    }
    // The other lessons would take minutes.
    let edited = "['08-gossip', '34-cut-cable', '82-front-page']";
    edit(&scratch, "lessons/course.toml", "[\"all\"]", edited);
    succeeds(scratch.call(SITE));
    let site = Published::read(&scratch);
    for expected_text in ["Subtítulo definitivo", "Sin reintentos", "Más máquinas"] {
        assert!(site.has(expected_text), "{expected_text}");
    }
}

#[test]
fn a_copys_link_gives_its_worksheet_and_its_runs() {
    let scratch = course("edits-link");
    edit(
        &scratch,
        "lessons/course.toml",
        "include = [",
        "include = ['09-bully', ",
    );
    let reply = succeeds(scratch.call(&format!("handout {}", LINK.trim())));
    for expected_text in ["Wer führt?", "Knoten 3", "Wie viele Anführer", "?story=9."] {
        assert!(reply.out.contains(expected_text), "{expected_text}");
    }
    let reply = succeeds(scratch.call(&format!("replay {} --step 6 --format run", LINK.trim())));
    assert!(reply.out.contains("crash 2"), "{reply:?}");
}
