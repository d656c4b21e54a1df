//! Skipping and adding steps, which must leave every other step's run as it was.

use faultline_lesson::Lesson;
use faultline_run::{Run, TimedCommand};
use faultline_saved_work::edits::{Capture, Editor, Edits, Field, Original, Place};
use faultline_sim::Fingerprint;
use faultline_view::arrangement::Shown;

use crate::edits::{ORIGINALS, edited, editor_at, ids, messages, original};

pub fn capture(run: Run, is_untouched: bool) -> Capture {
    Capture {
        step: None,
        run,
        is_untouched,
        view: Shown::Mechanism,
        follow: String::new(),
    }
}

fn add(editor: &mut Editor, capture: &Capture) -> String {
    editor.add_step(Some(capture), 1);
    editor.set_text(Field::Heading, "Mine".to_owned());
    editor.set_text(Field::Narration, "Look.".to_owned());
    editor.selected().id().unwrap().to_owned()
}

/// An editor in which steps have been skipped, added, reworded or given questions at random.
/// Changes that cause an error are undone.
pub fn randomly_edited(original: &Original, seed: u64) -> Editor {
    let lesson = original.lesson();
    let mut editor = Editor::new(original, Edits::of(&lesson.slug));
    let mut hash = Fingerprint::new();
    hash.text(&lesson.slug);
    for (index, step) in lesson.steps.iter().enumerate() {
        hash.word(seed);
        let before = editor.edits().clone();
        editor.select(Place::Step(step.id.clone()));
        let mut moment = lesson.moment(index);
        match hash.value() % 7 {
            0..=2 => editor.toggle_skip(),
            3 => drop(add(&mut editor, &capture(moment, true))),
            4 => {
                moment.at /= 2;
                add(&mut editor, &capture(moment, false));
            }
            5 if editor.options().0.is_empty() => {
                editor.add_option();
                editor.set_option(0, "Yes".to_owned());
                editor.set_option(1, "No".to_owned());
                editor.set_answer(0);
            }
            _ => editor.set_text(Field::Narration, "Reworded.".to_owned()),
        }
        if editor.edited().errors().next().is_some() {
            editor.replace(before);
        }
    }
    editor
}

fn assert_sound(old: &Lesson, new: &Lesson, context: &str) {
    let is_task = |index: usize| {
        let step = &new.steps[index];
        step.by_code || !step.options.is_empty() || new.goals.iter().any(|goal| goal.id == step.id)
    };
    let skips_exercise = old
        .steps
        .iter()
        .any(|step| step.by_code && !ids(new).contains(&&*step.id));
    for (index, step) in new.steps.iter().enumerate() {
        let context = format!("step {} of {context}", step.id);
        if let Some(original) = old.steps.iter().position(|original| original.id == step.id) {
            let mut expected = old.moment(original);
            let found = new.moment(index);
            if skips_exercise {
                expected.code.clone_from(&found.code);
            }
            assert!(found == expected, "{context}");
            if step.by_code {
                assert_eq!(step.action, old.steps[original].action, "{context}");
            }
        }
        let is_last = index + 1 == new.steps.len();
        assert_eq!(
            step.action.label.is_empty(),
            is_last || !step.options.is_empty(),
            "{context}"
        );
        let ends_part = is_last || new.main_part.is_some_and(|part| part.steps == index + 1);
        assert!(!(ends_part && is_task(index)), "{context}");
    }
    let revealed = |lesson: &Lesson| {
        let steps = lesson.steps.iter();
        let mut all: Vec<_> = steps.flat_map(|step| step.staging.reveal.clone()).collect();
        all.sort();
        all
    };
    assert_eq!(revealed(new), revealed(old), "{context}");
    let has_place = |id: &String| ids(new).contains(&&**id);
    assert!(
        new.goals
            .iter()
            .all(|goal| goal.is_challenge() || has_place(&goal.id)),
        "{context}"
    );
    for pair in new.steps.windows(2) {
        let mut written = old.steps.windows(2);
        let written =
            written.find(|written| written[0].id == pair[0].id && written[1].id == pair[1].id);
        let captions = written.map_or(&[][..], |written| &written[0].captions);
        assert_eq!(pair[0].captions, captions, "{context}");
    }
    let mut charted = new.steps.iter().filter(|step| step.shows_sweep);
    assert!(
        charted.all(|step| ids(old).contains(&&*step.id)),
        "{context}"
    );
}

#[test]
fn whatever_is_skipped_or_added_the_other_steps_show_their_own_runs() {
    for original in ORIGINALS.iter() {
        for seed in faultline_testing::seeds(1, 60) {
            let editor = randomly_edited(original, seed);
            assert_sound(
                original.lesson(),
                &editor.edited().lesson,
                &editor.edits().to_text(),
            );
        }
    }
}

#[test]
fn the_button_before_a_skipped_step_plays_through_it() {
    let edited = edited("09-bully", "[[steps]]\nid = 'overruled'\nskip = true");
    let action = &edited.lesson.steps[3].action;
    assert_eq!(
        (&*action.label, &*action.play),
        ("Deliver the messages", "1.12s")
    );
}

#[test]
fn a_skipped_question_takes_its_feedback_along_and_its_commands_still_happen() {
    let lesson = edited("09-bully", "[[steps]]\nid = 'mended'\nskip = true").lesson;
    assert_eq!(ids(&lesson)[4..6], ["overruled", "bullied"]);
    assert!(lesson.steps[4].feedback.is_empty());
    assert!(
        lesson
            .moment(5)
            .commands
            .iter()
            .any(|command| command.text == "restart 3")
    );
}

#[test]
fn a_skipped_exercise_leaves_its_solution_on_the_stage() {
    let before = original("13-hash").lesson();
    let index = before.steps.iter().position(|step| step.by_code).unwrap();
    let skip = |index: usize| {
        edited(
            "13-hash",
            &format!("[[steps]]\nid = '{}'\nskip = true", before.steps[index].id),
        )
    };
    let lesson = skip(index).lesson;
    assert_eq!(
        lesson.moment(index).code,
        before.solution(Some(&before.steps[index]))
    );
}

#[test]
fn any_one_step_can_be_skipped_unless_the_lesson_would_begin_with_a_chart() {
    for original in ORIGINALS.iter() {
        let before = original.lesson();
        for (index, step) in before.steps.iter().enumerate() {
            let entry = format!("[[steps]]\nid = '{}'\nskip = true", step.id);
            let after = edited(&before.slug, &entry);
            let slug = &before.slug;
            let is_before_chart = index == 0 && before.steps[1].shows_sweep;
            let is_kept = ids(&after.lesson).contains(&&*step.id);
            assert_eq!(is_kept, is_before_chart, "{slug}: {entry}");
            assert_sound(before, &after.lesson, &format!("{slug}: {entry}"));
        }
    }
}

#[test]
fn an_added_step_shows_what_was_on_the_stage() {
    let lesson = original("09-bully").lesson();
    let mut run = lesson.moment(4);
    run.commands.push(TimedCommand::new(run.at, "crash 2"));
    run.at += 2_000_000_000;
    let mut editor = editor_at("09-bully", "overruled");
    let id = add(&mut editor, &capture(run.clone(), false));
    let copy = &editor.edited().lesson;
    assert_eq!(ids(copy)[4..7], ["overruled", &id, "mended"]);
    assert_eq!(
        (copy.moment(5).at, copy.moment(5).commands),
        (run.at, run.commands)
    );
    assert_eq!(copy.steps[5].staging.view, Shown::Mechanism);
    editor.move_step(true);
    assert_eq!(ids(&editor.edited().lesson)[4..6], [&id, "overruled"]);
    editor.restore();
    assert!(editor.edits().is_empty());
}

#[test]
fn a_step_at_an_untouched_moment_takes_over_the_button() {
    let lesson = original("09-bully").lesson();
    let mut editor = editor_at("09-bully", "election");
    add(&mut editor, &capture(lesson.moment(3), true));
    let steps = &editor.edited().lesson.steps;
    assert_eq!(
        (&*steps[3].action.label, &*steps[3].action.play),
        ("Continue", "")
    );
    assert_eq!(steps[4].action, lesson.steps[3].action);
}

#[test]
fn a_run_that_cannot_be_shown_is_refused() {
    for (run, expected) in [
        ("at = 'soon'", "soon"),
        ("at = '900000s'", "too late"),
        ("at = '1s'\nparams = { nodez = '3' }", "nodez"),
        (
            "at = '1s'\ntimeline = [{ at = '0s', command = 'heal', pane = 'x' }]",
            "no pane",
        ),
    ] {
        let entry = "[[steps]]\nid = 'new'\nadded = true\nheading = 'A'\nnarration = 'B'";
        let edited = edited(
            "09-bully",
            &format!("{entry}\n[steps.run]\nseed = 1\n{run}"),
        );
        assert_eq!(edited.errors().count(), 1);
        assert!(
            messages(&edited).contains(expected),
            "{}",
            messages(&edited)
        );
    }
}
