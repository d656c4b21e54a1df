//! The publishing settings in `course.toml`, and the files that a second version of a site shares
//! with the first.

use serde_json::Value;

use crate::site::{Published, SECRET, SITE, course, edit, fails, succeeds};

const COURSE: &str = "lessons/course.toml";

#[test]
fn the_course_file_withholds_solutions_and_names_a_broker() {
    let scratch = course("course-settings");
    let settings = include_str!("../../../../static/join/settings.json");
    scratch.write("page/join/settings.json", settings);
    edit(
        &scratch,
        COURSE,
        "with_solutions = []",
        "no_solutions = true",
    );
    edit(&scratch, COURSE, "# broker =", "broker =");
    let published = |options: &str| {
        succeeds(scratch.call(&format!("{SITE} {options}")));
        let settings: Value = scratch.read("public/join/settings.json").parse().unwrap();
        let broker = settings["broker"].as_str().unwrap().to_owned();
        (Published::read(&scratch).has(SECRET), broker)
    };
    let broker = "wss://mqtt.example.edu:8084/mqtt";
    assert_eq!(published(""), (false, broker.to_owned()));
    let overridden = published("--with-solutions --broker wss://other.example");
    assert_eq!(overridden, (true, "wss://other.example".to_owned()));

    edit(&scratch, COURSE, "wss://", "mqtt://");
    for command in [SITE, "lint"] {
        fails(
            scratch.call(command),
            1,
            "course.toml:9:10: broker: expected",
        );
    }
    // At the end of the file, the setting belongs to a track, and must not be ignored.
    scratch.write(COURSE, scratch.read(COURSE) + "no_solutions = true\n");
    fails(scratch.call(SITE), 1, "no_solutions");
    // A course with no lessons yet must not fall back to the built-in course and its solutions.
    std::fs::remove_dir_all(scratch.0.join("lessons")).unwrap();
    scratch.write(COURSE, "no_solutions = true");
    fails(scratch.call(SITE), 1, "the course has no lessons");
}

#[test]
fn the_engine_keeps_its_address_until_it_changes() {
    let scratch = course("engine-address");
    scratch.write("page/code/engine.json", r#"{"bytes":3}"#);
    let address_after = |command: &str, module: &str| {
        scratch.write("page/code/engine_bg.wasm", module);
        succeeds(scratch.call(command));
        let site = Published::read(&scratch);
        let note: Value = serde_json::from_slice(site.versioned("code/engine.json")).unwrap();
        let address = note["address"].as_str().unwrap();
        let from_note = format!("public/{}/code/{address}", site.version);
        assert_eq!(
            (&*scratch.read(&from_note), &note["bytes"]),
            (module, &3.into())
        );
        assert!(
            scratch
                .read("public/sw.js")
                .contains(&address["../../".len()..])
        );
        address.to_owned()
    };
    let first = address_after(SITE, "one");
    let retitled = "site --page public --out public --title Other";
    assert_eq!(address_after(retitled, "one"), first);
    assert_ne!(address_after(SITE, "two"), first);
}

#[test]
fn a_forks_folder_takes_the_place_of_the_lessons_in_an_older_program() {
    let scratch = course("as-built-in");
    edit(&scratch, COURSE, "order = []", "order = ['60-mine']");
    let by_track = format!("{SITE} --only our-lessons");
    fails(
        scratch.call(&by_track),
        2,
        "not a lesson or a built-in track",
    );
    let as_fork = format!("{by_track} --as-built-in");
    fails(scratch.call(&as_fork), 1, "cannot link to");
    let text = "lessons/60-mine/lesson.md";
    edit(&scratch, text, "30-once-or-twice", "https://example.edu/");
    let reply = succeeds(scratch.call(&as_fork));
    assert!(reply.out.contains("Our lessons: 60-mine\n"), "{reply:?}");
}

#[test]
fn by_default_only_the_built_in_solutions_and_notes_are_published() {
    const NOTE: &str = "Ask what";
    const EDITED_NOTE: &str = "Call on the back row.";
    const BUILT_IN: &str = "self.reply(msg, echo=msg.echo)";
    let scratch = course("own-solutions");
    edit(&scratch, COURSE, "include = []", "include = ['31-echo']");
    let edits = format!("format = 9\nlesson = '31-echo'\n[about]\nnotes = '{EDITED_NOTE}'\n");
    scratch.write("lessons/edits/31-echo.edits.toml", edits);
    let published = |options: &str, summary: &str| {
        let reply = succeeds(scratch.call(&format!("{SITE} {options}")));
        assert!(reply.out.contains(summary), "{reply:?}");
        let site = Published::read(&scratch);
        [SECRET, NOTE, EDITED_NOTE, BUILT_IN].map(|text| site.has(text))
    };
    let split = "published for 31-echo, and withheld for 60-mine. The notes in edits are withheld.";
    assert_eq!(published("", split), [false, false, false, true]);
    assert_eq!(
        published("--with-solutions", "withheld for no lesson"),
        [true; 4]
    );
    assert_eq!(
        published("--no-solutions", "published for no lesson"),
        [false; 4]
    );

    // Earlier templates wrote this line, so it is not the author's request.
    edit(
        &scratch,
        COURSE,
        "with_solutions = []",
        "no_solutions = false",
    );
    assert_eq!(published("", split), [false, false, false, true]);
    edit(
        &scratch,
        COURSE,
        "no_solutions = false",
        "with_solutions = ['60-mine']",
    );
    assert_eq!(
        published("", "withheld for no lesson"),
        [true, true, false, true]
    );
    edit(&scratch, COURSE, "['60-mine']", "['all']");
    assert_eq!(published("", "withheld for no lesson"), [true; 4]);
}

#[test]
fn notes_are_withheld_from_a_lesson_without_exercises() {
    let scratch = course("own-notes");
    std::fs::remove_dir_all(scratch.0.join("lessons")).unwrap();
    crate::goals::add_lessons(&scratch);
    let file = "lessons/01-leader/lesson.md";
    scratch.write(
        file,
        scratch.read(file) + "\n## Notes\n\n- The exam asks this.\n",
    );
    for (options, has_note) in [
        ("--with-solutions", true),
        ("", false),
        ("--no-solutions", false),
    ] {
        succeeds(scratch.call(&format!("{SITE} --only 01-leader {options}")));
        assert_eq!(Published::read(&scratch).has("The exam asks"), has_note);
    }
}
