//! Tests a story of several systems on the command line: printing it, and publishing it.

use std::fs;

use faultline_hashes::Setup;
use faultline_saved_work::edits::{Edits, Entry};

use crate::scratch::Scratch;
use crate::site::{Published, SITE, course, fails, succeeds};

const FILE: &str = "lessons/edits/my-talk.edits.toml";
const SAMPLE: &str = include_str!("../../../../tests/compat/v12/my-talk.edits.toml");

/// The link of the sample with two more steps, whose protocol and hash function are in Python.
fn link_with_programs() -> String {
    let swim = "[[steps]]\nid = 'swim'\nadded = true\nheading = 'SWIM'\n\
                run = { seed = 6, at = '2s' }\nscene = { system = 'swim' }\n";
    let mut story = Edits::from_text(&format!("{SAMPLE}{swim}")).unwrap();
    let setup = Setup {
        code: "def hash(key):\n    return 7 * len(key)\n".into(),
        ..Setup::default()
    };
    let step = Entry::of_hashes("Lengths", setup.to_page_address());
    story.append(step, 1).unwrap();
    story.to_address().unwrap().to_string()
}

#[test]
fn every_step_of_a_story_is_printed_with_its_picture() {
    let scratch = Scratch::new("story-paper");
    scratch.write("link.txt", link_with_programs());
    for (command, steps) in [("handout", 5), ("storyboard", 6)] {
        let reply = succeeds(scratch.call(&format!("{command} link.txt")));
        let sections = reply.out.split("<section");
        let drawn = sections.filter(|section| section.contains("<svg"));
        assert_eq!((drawn.count(), &*reply.err), (steps, ""), "{command}");
        assert!(reply.out.contains("moved on a ring"));
        assert!(!reply.out.contains("The page shows the result"));
    }
    let reply = succeeds(scratch.call("storyboard link.txt --sliders"));
    assert!(reply.out.contains("  servers = 2: "), "{reply:?}");
}

#[test]
fn a_storys_file_is_printed_and_replayed_like_its_link() {
    let scratch = Scratch::new("story-file");
    scratch.write("talk.edits.toml", SAMPLE);
    let address = Edits::from_text(SAMPLE).unwrap().to_address().unwrap();
    scratch.write("link.txt", address.to_string());
    for command in ["handout", "replay --step 3"] {
        let [file, link] = ["talk.edits.toml", "link.txt"]
            .map(|given| succeeds(scratch.call(&format!("{command} {given}"))).out);
        assert_eq!(file, link, "{command}");
    }
}

/// Publishes a story whose earlier run, and then whose own run, has a solution to a private lesson.
fn assert_is_withheld(scratch: &Scratch, slug: &str, system: &str, [starter, solution]: [&str; 2]) {
    let write = |run: &str, before: &str| {
        let step = format!(
            "[[steps]]\nid = 'answer'\nadded = true\nheading = 'Mine'\n\
             [steps.run]\nseed = 1\nat = '1s'\n{run}\n\
             [steps.scene]\nsystem = '{system}'\nuntil = '1s'\n\
             [steps.scene.before]\nseed = 1\nat = '0s'\n{before}\n"
        );
        scratch.write(FILE, format!("{SAMPLE}{step}"));
    };
    write(starter, starter);
    succeeds(scratch.call(SITE));
    let site = Published::read(scratch);
    assert!(site.has("One limit, three servers") && !site.has("back row"));
    for (run, before) in [(starter, solution), (solution, starter)] {
        write(run, before);
        let why = format!("step \"Mine\" of the story my-talk shows a solution to {slug}");
        fails(scratch.call(SITE), 1, &why);
    }
    succeeds(scratch.call(&format!("{SITE} --with-solutions")));
}

#[test]
fn a_story_that_shows_a_winning_design_is_not_published() {
    let scratch = course("story-brief");
    fs::remove_dir_all(scratch.0.join("lessons")).unwrap();
    succeeds(scratch.call("new tickets --brief"));
    let designs = ["starter", "solution"].map(|name| {
        let design = scratch.read(&format!("lessons/60-tickets/{name}.design.toml"));
        format!("params.design = '''\n{design}'''")
    });
    let designs = designs.each_ref().map(String::as_str);
    assert_is_withheld(&scratch, "60-tickets", "studio", designs);
}

#[test]
fn a_story_that_shows_an_exercises_solution_is_not_published() {
    let scratch = course("story-exercise");
    fs::remove_dir_all(scratch.0.join("lessons")).unwrap();
    succeeds(scratch.call("new echo"));
    let programs = ["starter", "solution"].map(|name| {
        let program = scratch.read(&format!("lessons/60-echo/{name}.py"));
        format!("program = '''\n{program}'''")
    });
    let programs = programs.each_ref().map(String::as_str);
    assert_is_withheld(&scratch, "60-echo", "lab", programs);
}
