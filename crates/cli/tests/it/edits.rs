//! An edited copy on the command line: its file in a course, and its link.

use crate::scratch::{Scratch, pinned};
use crate::site::{Published, SITE, course, edit, fails, succeeds, write_page};

const FILE: &str = "lessons/edits/09-bully.edits.toml";
const SAMPLE: &str = include_str!("../../../../tests/compat/v9/09-bully.edits.toml");
const LINK: &str = include_str!("../../../../tests/compat/v9/link.txt");

#[test]
fn lint_and_site_apply_a_file_of_edits() {
    let here = course("edits");
    edit(
        &here,
        "lessons/course.toml",
        "include = [",
        "include = ['09-bully', ",
    );
    here.write(FILE, SAMPLE);
    succeeds(here.call(SITE));
    assert!(Published::read(&here).has("Zwei Knoten fallen aus."));

    edit(
        &here,
        FILE,
        "id = \"silence\"",
        "id = \"silence\"\noriginal = \"0\"",
    );
    let reply = succeeds(here.call("lint"));
    assert!(
        reply.err.contains("has changed since you edited it"),
        "{reply:?}"
    );

    edit(&here, FILE, "answer = \"B\"\nnotes", "notes");
    for command in [SITE, "lint"] {
        fails(
            here.call(command),
            1,
            "09-bully.edits.toml:15:11: step \"silence\", options: Mark",
        );
    }
}

#[test]
fn a_course_of_release_0_6_0_is_published_with_its_edits() {
    let here = Scratch::new("edits-released");
    write_page(&here);
    for (name, text) in faultline_lessons::read_folder(&pinned("b49450f4/lessons")).unwrap() {
        here.write(&format!("lessons/{name}"), text);
    }
    // The other lessons would take minutes.
    let edited = "['08-gossip', '34-cut-cable', '82-front-page']";
    edit(&here, "lessons/course.toml", "[\"all\"]", edited);
    succeeds(here.call(SITE));
    let site = Published::read(&here);
    for words in ["Subtítulo definitivo", "Sin reintentos", "Más máquinas"] {
        assert!(site.has(words), "{words}");
    }
}

#[test]
fn a_copys_link_gives_its_worksheet_and_its_runs() {
    let here = course("edits-link");
    edit(
        &here,
        "lessons/course.toml",
        "include = [",
        "include = ['09-bully', ",
    );
    let reply = succeeds(here.call(&format!("handout {}", LINK.trim())));
    for words in ["Wer führt?", "Knoten 3", "Wie viele Anführer", "?story=9."] {
        assert!(reply.out.contains(words), "{words}");
    }
    let reply = succeeds(here.call(&format!("replay {} --step 6 --format run", LINK.trim())));
    assert!(reply.out.contains("crash 2"), "{reply:?}");
}
