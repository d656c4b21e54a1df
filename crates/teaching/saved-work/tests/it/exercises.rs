//! A returning learner's programs, passes and attempts at an exercise.

use faultline_saved_work::backup::Backup;
use faultline_saved_work::draft::Draft;
use faultline_saved_work::exercises::Exercises;
use faultline_saved_work::progress::Progress;

use crate::{COURSE, Memory};

fn echo(store: &Memory) -> Exercises<'_> {
    Exercises {
        store,
        slug: "31-echo",
    }
}

#[test]
fn each_exercise_has_its_own_program_and_passes_and_a_backup_carries_them() {
    let here = Memory::default();
    assert!(!echo(&here).has_programs());
    echo(&here).set_program("first", "one").unwrap();
    echo(&here).set_program("second", "two").unwrap();
    echo(&here).note_passed("first", "one").unwrap();

    let there = Memory::default();
    Backup::of(&here, &Progress::default())
        .restore(&there, &COURSE)
        .unwrap();
    for exercises in [echo(&here), echo(&there)] {
        let programs = ["first", "second", "third"].map(|step| exercises.program(step));
        assert_eq!(
            programs,
            [Some("one".to_owned()), Some("two".to_owned()), None]
        );
        assert!(exercises.has_passed(Some("first"), "one") && exercises.has_passed(None, "one"));
        assert!(!exercises.has_passed(Some("second"), "one") && !exercises.has_passed(None, "two"));
    }
}

#[test]
fn running_a_program_is_an_attempt_and_typing_is_not() {
    let store = Memory::default();
    let mut draft = Draft::new("31-echo", 1, "");
    draft.edit(&store, 1, "mine = 1").unwrap();
    assert!(!echo(&store).was_attempted());
    draft.run(&store, 2).unwrap();
    assert!(echo(&store).was_attempted());

    let unedited = Memory::default();
    echo(&unedited).note_attempt().unwrap();
    assert!(echo(&unedited).was_attempted());
}

#[test]
fn a_backup_hands_in_the_exercises_program_and_not_a_later_experiment() {
    let store = Memory::with(&[("faultline.code.31-echo", "experiment")]);
    let lesson = COURSE.lesson("31-echo").unwrap();
    let backup = || Backup::of(&store, &Progress::default());
    assert_eq!(backup().answer(lesson), Some("experiment"));
    echo(&store).set_program("empty", "answer").unwrap();
    assert_eq!(backup().answer(lesson), Some("answer"));
}
