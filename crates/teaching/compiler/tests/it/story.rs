//! Stories (sequences of steps that a user wrote), converted to links, lessons and folders.

use faultline_compiler::lint;
use faultline_lesson::{Course, Lesson};
use faultline_run::{Run, TimedCommand};
use faultline_session::Session;
use faultline_session::reader::handout;
use faultline_session::sharing::{Address, Story, StoryStep};

const SECOND_NS: u64 = 1_000_000_000;
/// Text with characters that are special in Markdown, TOML or HTML.
const HOSTILE: &str = "1. <b>*A*</b> \"&amp;\" \\ [x](y) `z` {#id} # 'é'";

fn base() -> Lesson {
    Lesson {
        slug: "09-bully".into(),
        track: "workshop".into(),
        title: "Who leads?".into(),
        teaches: vec!["election".into()],
        opening: Run::of_system("bully", 1),
        duration: "10s".into(),
        speed: 1.0,
        ..Lesson::default()
    }
}

/// A story of three steps: a run, the same run with a crash and beyond the lesson's end, and
/// another run with a question.
fn story() -> Story {
    let step = |say: &str, seed, at| StoryStep {
        say: say.into(),
        moment: Run {
            at,
            ..Run::of_system("bully", seed)
        },
        ..StoryStep::default()
    };
    let mut steps = vec![
        step(HOSTILE, 1, SECOND_NS + 1),
        step("- It dies.", 1, 14 * SECOND_NS),
        step("Who leads?", u64::MAX, SECOND_NS),
    ];
    steps[0].note = HOSTILE.into();
    steps[1]
        .moment
        .place(TimedCommand::new(2 * SECOND_NS, "crash 3"));
    steps[2].options = ["One", "", " Two "].map(String::from).into();
    steps[2].answer = 2;
    Story {
        title: HOSTILE.into(),
        steps,
    }
}

#[test]
fn a_link_leads_through_every_moment_to_the_last_answer() {
    let link = Address::of_story("09-bully", &story(), true)
        .unwrap()
        .to_string();
    let lesson = Address::parse(&link)
        .unwrap()
        .story(&base())
        .unwrap()
        .unwrap();
    assert_eq!(lesson.steps[2].right(), Some("Two"));
    let mut session = Session::open(&Course::of(lesson.clone()), lesson.opening).unwrap();
    for step in story().steps {
        let alone = Session::open(&Course::default(), step.moment).unwrap();
        assert_eq!(
            (session.now(), session.fingerprint()),
            (alone.now(), alone.fingerprint())
        );
        let play = session.take_step().unwrap();
        session.seek(session.now() + play, u64::MAX);
        assert!(session.finish_step());
    }
}

#[test]
fn a_storys_folder_passes_the_lint_and_reads_back_the_same() {
    for count in 1..=3 {
        let mut story = story();
        story.steps.truncate(count);
        let files = story.to_folder(&base(), &Default::default()).unwrap();
        assert_eq!(lint(&files, None), [], "{files:#?}");
        assert_eq!(
            Story::from_folder(&files, &Course::default()),
            Ok(story.checked().unwrap())
        );
    }
}

#[test]
fn a_damaged_folder_is_refused_with_the_place() {
    for (good, bad) in [
        ("at = \"2s\"", "at = \"soon\""),
        ("answer = \"Two\"", "answer = \"Six\""),
    ] {
        let mut files = story().to_folder(&base(), &Default::default()).unwrap();
        files
            .values_mut()
            .for_each(|text| *text = text.replace(good, bad));
        let why = Story::from_folder(&files, &Course::default()).unwrap_err();
        assert!(why.starts_with("lesson.toml:"), "{why}");
    }
}

#[test]
fn an_invalid_story_says_what_is_allowed() {
    let refused = |change: fn(&mut Story), expected: &str| {
        let mut story = story();
        change(&mut story);
        let why = story.lesson(&base()).unwrap_err().to_string();
        assert!(why.contains(expected), "{why}");
    };
    refused(|story| story.title.clear(), "title is empty");
    refused(|story| story.steps.clear(), "1 to 8");
    refused(
        |story| story.steps.resize(9, StoryStep::default()),
        "1 to 8",
    );
    refused(
        |story| story.steps[1].say = "a".repeat(1_001),
        "step 2: its narration has 1001",
    );
    refused(|story| story.steps[2].answer = 1, "as correct");
    refused(|story| story.steps[2].options.truncate(2), "2 to 4 choices");
    refused(|story| story.steps[1].moment.at *= 1_000, "too late");
    refused(
        |story| story.steps[1].moment.system = "raft".into(),
        "shows bully",
    );
    let code = story().to_link().unwrap();
    assert!((0..code.len()).all(|end| Story::from_link(&code[..end]).is_err()));
}

#[test]
fn a_handout_escapes_the_storys_text_and_only_the_key_has_the_answer() {
    let lesson = story().lesson(&base()).unwrap();
    let session = Session::open(&Course::default(), lesson.opening.clone()).unwrap();
    let sheet = handout::worksheet(&lesson, &session, "", &[]);
    let key = handout::key(&lesson, &[]);
    assert!(sheet.contains("&lt;b&gt;") && !sheet.contains("<b>") && !key.contains("<b>"));
    assert!(key.contains("Answer: Two") && !sheet.contains("Answer"));
}
