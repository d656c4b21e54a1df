//! A saved fingerprint is the one that a replay gives, wherever the cursor was.

use faultline_lesson::{Course, Lesson};
use faultline_run::{Engine as _, Run, SavedRun};
use faultline_session::Session;
use faultline_session::sharing::{Story, StoryStep};
use faultline_sim::{Span, Time};
use faultline_systems::{Values, registry};
use faultline_testing::seeds;

use crate::fuzz::Random;
use crate::lessons::{course, engine, settle};
use crate::tiny::pairs;

fn open(run: Run) -> Session {
    let mut session = Session::open(&Course::default(), run).unwrap();
    settle(&mut session);
    session
}

fn assert_replays(session: &Session) {
    let saved = SavedRun::from_link(&session.saved().to_link().unwrap(), &|_| None).unwrap();
    // A link pins all of the system's parameters, and keeps any settings of a design beside them.
    let declared = &session.system().params;
    let given = session.run().params;
    let settings = given
        .iter()
        .filter(|(name, _)| declared.iter().all(|spec| spec.name != *name));
    assert_eq!(saved.run.params.len(), declared.len() + settings.count());
    let again = open(saved.run.clone());
    assert_eq!(saved.fingerprint, Some(again.fingerprint()), "{saved:?}");
    assert_eq!(saved.fingerprint, again.fingerprint_of(&again.run()));
}

#[test]
fn no_cursor_position_or_edit_causes_a_false_warning() {
    let lessons = course().lessons;
    for seed in seeds(1, 8) {
        let random = &mut Random::new(seed);
        for lesson in lessons
            .iter()
            .filter(|lesson| lesson.opening.code.is_empty() || lesson.slug == "13-hash")
        {
            let mut session = open(Run {
                at: 0,
                ..lesson.opening.clone()
            });
            for _ in 0..16 {
                let later = session.now() + Span::from_millis(random.below(2_000) as u64);
                match random.below(6) {
                    0 => _ = session.seek(later, u64::MAX),
                    // Playback that runs out of time within a frame.
                    1 => _ = session.seek(later, 1 + random.below(40) as u64),
                    2 => _ = session.step(),
                    3 => _ = session.step_back(),
                    4 => {
                        _ = session.insert(session.now(), random.pick::<&str>(&["loss 10", "add"]))
                    }
                    _ => _ = session.undo(),
                }
                settle(&mut session);
                assert_replays(&session);
            }
        }
    }
}

#[test]
fn a_program_has_no_fingerprint_until_it_is_recorded() {
    let run = course().lesson("13-hash").unwrap().opening.clone();
    let mut session = Session::open(&Course::default(), run.clone()).unwrap();
    assert_eq!(session.saved().fingerprint, None);
    assert_eq!(session.fingerprint_of(&run), None);
    settle(&mut session);
    let at_opening = session.fingerprint();
    session.seek(Time::from_secs(9), u64::MAX);
    assert_eq!(session.fingerprint_of(&run), Some(at_opening));
    assert_eq!(session.fingerprint_of(&Run { seed: 999, ..run }), None);
}

/// The page records a program to the end of the timeline, and the CLI only to the cursor.
#[test]
fn a_fingerprint_does_not_depend_on_how_far_the_program_was_recorded() {
    let course = course();
    for slug in [
        "07-capstone",
        "14-policy",
        "15-limiter",
        "21-five-workers",
        "34-cut-cable",
    ] {
        let lesson = course.lesson(slug).unwrap();
        let code = lesson.code.clone().unwrap().solution;
        let run = Run {
            code,
            ..lesson.opening.clone()
        };
        let fully_recorded = open(run);
        for until in [0, 700, 4_000].map(Time::from_millis) {
            let run = Run {
                at: until.as_nanos(),
                ..fully_recorded.run()
            };
            let mut partly_recorded = Session::open(&course, run.clone()).unwrap();
            partly_recorded
                .play(
                    engine()
                        .record(&partly_recorded.recording(until).unwrap())
                        .unwrap(),
                )
                .unwrap();
            assert_eq!(
                fully_recorded.fingerprint_of(&run),
                Some(partly_recorded.fingerprint()),
                "{slug} {until}"
            );
            assert_eq!(
                partly_recorded.saved().fingerprint,
                Some(partly_recorded.fingerprint())
            );
        }
    }
}

#[test]
fn spelling_out_defaults_does_not_defeat_presets() {
    for system in registry() {
        for spec in system.params {
            for preset in spec.presets {
                let mut set = pairs(&[(spec.name, preset.option)]);
                let mut sets = vec![set.clone()];
                let (name, _) = preset.sets[0];
                set.push((
                    name.into(),
                    Values::defaults(system.params)
                        .get(name)
                        .unwrap()
                        .to_string(),
                ));
                sets.push(set);
                for set in sets {
                    let expected = Values::parse(system.params, &set).unwrap();
                    let mut run = Run::of_system(system.name, 1);
                    run.panes.push(faultline_run::Pane {
                        id: "a".into(),
                        set,
                        ..Default::default()
                    });
                    let mut session = open(run.with_all_params(system));
                    assert_eq!(session.lab(0).values(), &expected);
                    session.set_seed(2).unwrap();
                    assert_eq!(session.lab(0).values(), &expected);
                }
            }
        }
    }
}

#[test]
fn each_step_of_a_story_on_a_bare_system_is_checked_as_it_plays() {
    let session = open(Run::of_system("bully", 1));
    let step = |(seed, seconds)| StoryStep {
        say: "Look.".into(),
        moment: Run {
            at: Time::from_secs(seconds).as_nanos(),
            ..Run::of_system("bully", seed)
        },
        ..StoryStep::default()
    };
    let plain = Story {
        title: "Elections".into(),
        steps: [(1, 2), (1, 9), (2, 4)].map(step).into(),
    };
    let mut story = plain.clone();
    story.take_fingerprints(&session);
    let story =
        Story::from_link(&story.with_all_params(session.system()).to_link().unwrap()).unwrap();
    assert!(story.is_same(&plain, session.system()));
    let lesson = story
        .lesson(&Lesson::standalone(&session.run(), session.system()))
        .unwrap();
    let mut session = Session::open(&Course::of(lesson.clone()), lesson.opening).unwrap();
    for step in story.steps {
        assert_eq!(step.fingerprint, Some(session.fingerprint()));
        assert_eq!(step.fingerprint, session.fingerprint_of(&step.moment));
        let play = session.take_step().unwrap();
        session.seek(session.now() + play, u64::MAX);
        session.finish_step();
    }
}
