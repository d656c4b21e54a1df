//! A story of several systems: its file, its link, its saved steps and its publication.

use faultline_compiler::Selection;
use faultline_compiler::course_files::{page_files, playgrounds};
use faultline_lesson::scene::Cover;
use faultline_run::Run;
use faultline_saved_work::copies::Saved;
use faultline_saved_work::edits::{
    CopyLinkError, Edited, Editor, Edits, Entry, Field, MAX_ADDED, StepError, StoredStep,
    StoryName, refused_scene, saved_stories,
};
use faultline_session::sharing::Address;
use faultline_sim::{Purpose, Stream};

use crate::Memory;
use crate::edits::{COURSE, SELECTION, compat_file, ids, messages, original};

fn sample() -> String {
    compat_file("v12/my-talk.edits.toml")
}

fn shown(text: &str) -> Edited {
    SELECTION.story(&COURSE, &Edits::from_text(text).unwrap())
}

fn step(heading: &str) -> Entry {
    Entry::of_hashes(heading, "#/hash".to_owned())
}

#[test]
fn the_stored_file_and_link_open_with_their_scenes() {
    let edits = Edits::from_text(&sample()).unwrap();
    assert_eq!(edits.to_text(), sample());
    assert_eq!(edits.file_name(), "my-talk.edits.toml");
    let address = Address::parse(compat_file("v12/link.txt").trim()).unwrap();
    assert_eq!(Edits::in_address(&address), Ok(Some(edits.without_notes())));

    let story = shown(&sample());
    assert_eq!(messages(&story), "");
    let lesson = &story.lesson;
    assert_eq!(ids(lesson), ["limit", "closing-limit", "crash", "hashes"]);
    assert_eq!(refused_scene(lesson), None);
    let scene = |index| lesson.scene(index).unwrap();
    let earlier = scene(1).result.as_ref().unwrap().before.as_ref().unwrap();
    assert_eq!(scene(0).run.params, earlier.params);
    assert_eq!(lesson.steps[1].slider.as_ref().unwrap().param, "servers");
    assert_eq!(lesson.moment(2).commands[0].text, "crash 3");
    assert!(matches!(scene(3).cover, Some(Cover::Hashes(_))));
}

#[test]
fn a_mistake_is_refused_or_reported_and_a_missing_system_costs_one_step() {
    for (old, new, expected) in [
        ("format = 12", "format = 13", "newer Faultline"),
        ("format = 12", "format = 9", "needs a `system`"),
        (
            "lesson = \"story\"",
            "lesson = \"09-bully\"",
            "lesson = \"story\"",
        ),
        ("slider =", "slidr =", "slidr"),
        (
            "id = \"crash\"\nadded = true",
            "id = \"crash\"",
            "does not belong",
        ),
    ] {
        let error = Edits::from_text(&sample().replace(old, new)).unwrap_err();
        assert!(error.message.contains(expected), "{error}");
    }
    let oversized = sample() + &"#".repeat(1 << 20);
    assert!(
        Edits::from_text(&oversized)
            .unwrap_err()
            .message
            .contains("at most")
    );

    let changed = |old, new| shown(&sample().replace(old, new));
    assert!(messages(&changed("servers = \"3\"", "servers = \"-1\"")).contains("cannot be shown"));
    assert!(messages(&changed("until = \"", "until = \"99")).contains("too late"));
    assert_eq!(
        refused_scene(&changed("crash 3", "crash 99").lesson)
            .unwrap()
            .0,
        2
    );
    let elsewhere = changed("system = \"bully\"", "system = \"my-protocol\"");
    assert!(messages(&elsewhere).contains("which this site does not have"));
    assert_eq!(
        (elsewhere.errors().count(), elsewhere.lesson.steps.len()),
        (0, 4)
    );
}

#[test]
fn a_damaged_file_or_link_never_panics() {
    let text = sample();
    let link = compat_file("v12/link.txt");
    for seed in faultline_testing::seeds(150, 5_000) {
        let mut random = Stream::derive(seed, Purpose::Workload, 0);
        let mut damaged = |text: &str| {
            let mut letters: Vec<char> = text.trim().chars().collect();
            let [from, to] = [(); 2].map(|()| random.index(letters.len()));
            letters[to] = letters[from];
            String::from_iter(letters)
        };
        let linked = Address::parse(&damaged(&link)).ok();
        let linked = linked.and_then(|address| Edits::in_address(&address).ok()?);
        for edits in linked.into_iter().chain(Edits::from_text(&damaged(&text))) {
            let lesson = SELECTION.story(&COURSE, &edits).lesson;
            assert!(
                lesson.steps.iter().all(|step| step.scene.is_some()),
                "{seed}"
            );
            refused_scene(&lesson);
        }
    }
}

#[test]
fn a_story_that_is_too_long_for_a_link_has_an_address_in_its_own_browser() {
    let mut random = Stream::derive(1, Purpose::Workload, 0);
    let mut story = Edits::story("Long");
    for _ in 0..20 {
        let noise = (0..4_000).map(|_| char::from(b'a' + random.index(26) as u8));
        story.append(Entry::of_hashes("Step", noise.collect()), 1);
    }
    assert_eq!(story.to_link(), Err(CopyLinkError::TooLong));
    assert_eq!(Edits::from_text(&story.to_text()).as_ref(), Ok(&story));
    let address = Address::parse(&story.to_own_address().unwrap().to_string()).unwrap();
    assert_eq!(
        StoryName::in_address(&address),
        Some(StoryName::Saved(&story.digest()))
    );
    assert_eq!(Edits::in_address(&address), Err(CopyLinkError::NoStory));
}

#[test]
fn a_step_goes_into_the_chosen_story_and_keeps_another_tabs_changes() {
    let store = Memory::default();
    let contents = || {
        let story = |(_, edits): (Saved, Edits)| {
            let headings: Vec<_> = edits.steps.iter().map(Entry::heading).collect();
            format!("{}: {}", edits.typed_title(), headings.join(" "))
        };
        Vec::from_iter(saved_stories(&store).into_iter().map(story))
    };
    let first = StoredStep::add(&store, None, step("a"), 1).unwrap();
    let second = StoredStep::add(&store, Some(&first.story), step("b"), 2).unwrap();
    first.set_heading(&store, "A", 3).unwrap();
    let second = second.move_to(&store, None, 4).unwrap();
    assert_eq!(contents(), ["My story 2: b", "My story: A"]);
    second.move_to(&store, Some(&first.story), 5).unwrap();
    assert_eq!(contents(), ["My story: A b"]);
    assert_eq!(second.set_heading(&store, "B", 6), Err(StepError::Deleted));

    let alone = StoredStep::add(&store, None, step("z"), 6).unwrap();
    alone.remove(&store).unwrap();
    assert_eq!(contents(), ["My story: A b"]);

    let add = |store: &Memory| StoredStep::add(store, Some(&first.story), step("c"), 7).map(drop);
    let full = Memory {
        quota: Some(0),
        ..store.clone()
    };
    assert_eq!(add(&full), Err(StepError::Full));
    assert_eq!(full.values, store.values);
    (2..MAX_ADDED).for_each(|_| add(&store).unwrap());
    assert_eq!(add(&store), Err(StepError::TooLong));
}

#[test]
fn a_story_on_one_lesson_converts_with_the_same_words_and_runs() {
    let address = Address::parse(&compat_file("84052046/story-link.txt")).unwrap();
    let Address::Lesson { slug, .. } = &address else {
        panic!("{address}");
    };
    let original = original(slug);
    let mut editor = Editor::new(
        original,
        original.edits_of(&address.saved_story().unwrap().unwrap()),
    );
    editor.set_text(Field::Notes, "Mine.".to_owned());
    let converted = shown(&original.with_scenes(editor.edits()).to_text());
    assert!(converted.errors().next().is_none() && converted.fits_folder());
    let steps = |edited: &Edited| {
        let steps = edited.to_story().steps.into_iter();
        Vec::from_iter(steps.map(|step| {
            let lesson = String::new();
            (
                step.say,
                step.options,
                Run {
                    lesson,
                    ..step.moment
                },
            )
        }))
    };
    assert_eq!(steps(&converted), steps(editor.edited()));
    assert_eq!(converted.notes[0].notes, editor.edited().notes[0].notes);
}

#[test]
fn a_course_publishes_its_stories_and_lint_finds_their_mistakes() {
    let course = |path: &str, text: String| {
        let files = [
            ("course.toml", "include = ['09-bully']".to_owned()),
            (path, text),
        ];
        let files = files.map(|(path, text)| (path.to_owned(), text));
        Selection::new(files.into(), SELECTION.files().clone())
    };
    let selection = course("edits/my-talk.edits.toml", sample());
    let compiled = selection.compile().unwrap().course;
    let stories = selection.stories(&compiled);
    assert_eq!(
        Vec::from_iter(stories.iter().map(|(name, _)| *name)),
        ["my-talk", "production"]
    );
    assert!(!stories[1].1.systems().contains(&"swim"));
    let has_notes = |selection: &Selection| {
        let files = page_files(selection, &compiled, &playgrounds());
        String::from_utf8_lossy(&files["my-talk.story.bin"]).contains("back row")
    };
    assert!(selection.has_edited_notes() && has_notes(&selection));
    assert!(!has_notes(&selection.without_edited_notes()));

    for (path, text, expected) in [
        ("edits/My Talk.edits.toml", sample(), "a name of its own"),
        (
            "edits/talk.edits.toml",
            sample().replace("crash 3", "crash 99"),
            "cannot be shown",
        ),
    ] {
        let problems = course(path, text).compile().map(drop).unwrap_err();
        assert!(problems[0].message.contains(expected), "{problems:?}");
    }
}
