//! The summary that a learner sees at the end of a lesson and of a path.

use std::sync::LazyLock;

use faultline_compiler::Selection;
use faultline_lesson::Lesson;
use faultline_lesson::outline::Outline;
use faultline_lesson::parser::Files;
use faultline_page::completion::Completion;
use faultline_page::journey::Journey;
use faultline_saved_work::bookmarks;
use faultline_saved_work::progress::{LessonProgress, Progress};
use faultline_saved_work::results::Results;

use crate::journey::journey;
use crate::support::{BULLY, COURSE, FILES, Tab};

static OUTLINE: LazyLock<Outline> =
    LazyLock::new(|| Selection::new(FILES.clone(), Files::new()).outline(&COURSE));

/// The end of a lesson's main part, for a learner on the first path.
fn end_of<'a>(slug: &str, progress: &'a Progress, results: &str) -> Completion<'a> {
    Completion {
        journey: journey(progress, "key-ideas"),
        lesson: COURSE.lesson(slug).unwrap(),
        outline: OUTLINE.lesson(slug).unwrap(),
        main_part: COURSE.lesson(slug).unwrap().main_part,
        results: Results::parse(results).unwrap(),
        corrected: &[],
    }
}

fn having_finished(slugs: &[impl AsRef<str>]) -> Progress {
    let mut progress = Progress::default();
    for slug in slugs {
        let lesson = COURSE.lesson(slug.as_ref()).unwrap();
        let steps = &lesson.steps[..lesson.main_steps()];
        let done = LessonProgress {
            done: steps.iter().map(|step| step.id.clone()).collect(),
            ..LessonProgress::default()
        };
        progress.set(&lesson.slug, done);
    }
    progress
}

#[test]
fn a_lesson_is_complete_although_every_question_was_missed() {
    let progress = having_finished(&["01-nodes", "09-bully"]);
    let results = "goal pings solved 2 -\ngoal two-leaders shown\n\
        question first-to-notice missed\nquestion three-way-split missed";
    let end = end_of("09-bully", &progress, results);
    assert_eq!(end.heading(), "Lesson complete");
    assert_eq!(end.skipped_step(), None);
    let (solved, left) = end.goals();
    assert_eq!((solved.len(), &*solved[0].id), (1, "pings"));
    // The other goal left is the challenge. The goal in the optional steps is not listed.
    assert_eq!((left.len(), &*left[0].id), (2, "two-leaders"));
    assert!(end.achievements().is_empty() && end.score().is_none());
    assert_eq!(
        end.review_note().unwrap(),
        "You can review 2 questions later, on the home page."
    );
    let place = end.place().unwrap();
    assert_eq!(place.title, "The key ideas");
    assert_eq!(place.count(), "2 of 9 lessons done");
}

#[test]
fn a_second_try_is_credited_as_one_and_still_comes_up_for_review() {
    let progress = Progress::default();
    let ids = ["three-way-split", "first-to-notice"].map(str::to_owned);
    for (first, second, corrected, words) in [
        ("right", "right", 1, "both questions correctly"),
        ("right", "missed", 0, "1 of 2 questions correctly"),
        (
            "right",
            "missed",
            1,
            "both questions correctly, 1 of them on the second try",
        ),
        (
            "missed",
            "missed",
            2,
            "both questions correctly on the second try",
        ),
    ] {
        let saved = format!("question first-to-notice {first}\nquestion three-way-split {second}");
        let end = Completion {
            corrected: &ids[..corrected],
            ..end_of("09-bully", &progress, &saved)
        };
        let score = end.score().unwrap();
        assert_eq!(score.words, format!("You answered {words}."));
        assert_eq!(score.is_perfect, second == "right");
        assert!(end.achievements().is_empty());
        assert_eq!(end.review_note().is_some(), second == "missed");
    }
}

#[test]
fn a_missed_question_in_a_step_counts_for_review_until_it_is_answered() {
    let progress = having_finished(&["09-bully"]);
    let closing = "question first-to-notice missed";
    for (saved, count) in [
        ("question step-silence missed".to_owned(), "1 question"),
        (
            format!("{closing}\nquestion step-silence missed"),
            "2 questions",
        ),
        (
            format!("{closing}\nquestion step-silence right"),
            "1 question",
        ),
    ] {
        let note = end_of("09-bully", &progress, &saved).review_note().unwrap();
        assert_eq!(
            note,
            format!("You can review {count} later, on the home page.")
        );
    }
}

#[test]
fn walking_to_the_end_completes_a_lesson_but_jumping_there_does_not() {
    let mut tab = Tab::open("#/09-bully?step=same-silence");
    let progress = tab.press("Enter").device.progress.borrow().clone();
    let end = end_of("09-bully", &progress, "");
    assert_eq!(end.heading(), "End of the lesson");
    assert_eq!((end.skipped_step(), end.achievements().len()), (Some(0), 0));

    let mut tab = tab.visit(BULLY);
    while !tab.state.offers_deeper() {
        tab.go_on();
    }
    let progress = tab.device.progress.borrow();
    let end = end_of("09-bully", &progress, "");
    assert_eq!(end.heading(), "Lesson complete");
    let steps = format!("You worked through {} steps.", tab.step());
    assert_eq!(end.achievements(), [steps]);
    assert_eq!(end.quiz_button(), Some("Try the questions"));
}

#[test]
fn an_exercise_is_an_achievement_unless_its_solution_was_viewed() {
    for (stored, words) in [
        ("31-echo empty", "You solved 1 programming exercise."),
        ("31-echo empty viewed_empty=1", "You worked through 1 step."),
    ] {
        let progress = Progress::parse(stored).unwrap();
        assert_eq!(end_of("31-echo", &progress, "").achievements(), [words]);
    }
}

#[test]
fn a_lesson_off_the_path_is_placed_in_its_track() {
    let progress = having_finished(&["01-nodes", "92-blank-pages"]);
    let place = end_of("92-blank-pages", &progress, "").place().unwrap();
    assert_eq!(place.title, "On call");
    assert_eq!(place.finished, [false, true, false, false]);
}

#[test]
fn the_last_lesson_of_a_path_leads_back_to_one_that_was_left_out() {
    let progress = having_finished(&["01-nodes", "10-breaker"]);
    let end = end_of("10-breaker", &progress, "");
    assert_eq!(end.heading(), "Lesson complete");
    let next = end.journey.unfinished_after(&COURSE.paths[0], end.lesson);
    assert_eq!(next.unwrap().slug, "02-scaling");
    assert!(end.journey.next_path(&OUTLINE).is_none());
}

#[test]
fn a_finished_path_leads_to_another_and_so_does_the_home_page() {
    let progress = having_finished(&COURSE.paths[0].lessons);
    let end = end_of("05-sharding", &progress, "");
    assert_eq!(end.heading(), "Path complete");
    let (path, lesson) = end.journey.next_path(&OUTLINE).unwrap();
    assert_eq!((&*path.id, &*lesson.slug), ("architect", "81-launch-day"));
    assert_eq!(end.journey.next(&OUTLINE).unwrap().slug, lesson.slug);

    let all: Vec<_> = COURSE.lessons.iter().map(|lesson| &lesson.slug).collect();
    let progress = having_finished(&all);
    assert!(journey(&progress, "on-call").next_path(&OUTLINE).is_none());
}

#[test]
fn the_first_briefs_lead_to_the_advanced_ones() {
    let progress = having_finished(&COURSE.path("architect").unwrap().lessons);
    let (path, lesson) = journey(&progress, "architect").next_path(&OUTLINE).unwrap();
    assert_eq!((&*path.id, lesson.number), ("cascades", 95));
}

#[test]
fn a_learner_is_on_a_teaching_plan_only_by_choice() {
    let lessons: Vec<_> = COURSE.paths.iter().flat_map(|path| &path.lessons).collect();
    let progress = having_finished(&lessons);
    assert!(journey(&progress, "on-call").next_path(&OUTLINE).is_none());

    let progress = having_finished(&["16-election"]);
    assert!(journey(&progress, "").path().is_none());
    let next = journey(&progress, "workshop").following(COURSE.lesson("05-sharding").unwrap());
    assert_eq!(next.unwrap().slug, "30-once-or-twice");
}

/// A learner who has just finished a lesson.
fn just_after<'a>(slug: &str, progress: &'a Progress, choice: &str) -> Journey<'a> {
    let first = &COURSE.lesson(slug).unwrap().steps[0].id;
    Journey {
        bookmarks: bookmarks::with_visit("", slug, first),
        ..journey(progress, choice)
    }
}

#[test]
fn a_finished_lesson_leads_on_to_the_next_unfinished_one() {
    for (choice, finished, next, alternative) in [
        ("", &["09-bully"][..], "10-breaker", None),
        ("", &["10-breaker", "09-bully"], "01-nodes", None),
        ("", &["06-quorums", "05-sharding"], "08-gossip", None),
        ("write-the-code", &["01-nodes"], "28-ball", None),
        ("all", &["05-sharding"], "11-stampede", Some("13-hash")),
        ("key-ideas", &["16-election"], "17-agreement", None),
    ] {
        let (progress, slug) = (having_finished(finished), finished[finished.len() - 1]);
        let journey = just_after(slug, &progress, choice);
        let onward = journey.after(COURSE.lesson(slug).unwrap(), &OUTLINE);
        let slugs = [onward.lesson, onward.alternative].map(|next| next.map(|next| &*next.slug));
        assert_eq!(slugs, [Some(next), alternative], "{choice} {finished:?}");
    }
}

#[test]
fn the_home_page_and_the_end_of_every_lesson_agree_on_every_path() {
    let slug_of = |lesson: Option<&'static Lesson>| lesson.map(|lesson| &lesson.slug);
    let paths = COURSE.paths.iter().chain(&COURSE.plans);
    let choices: Vec<_> = paths.map(|path| &*path.id).chain(["", "all"]).collect();
    let all: Vec<_> = COURSE.syllabus().map(|lesson| &lesson.slug).collect();
    for (index, lesson) in COURSE.syllabus().enumerate() {
        for finished in [&all[index..=index], &all[..=index], &all[index..]] {
            let progress = having_finished(finished);
            for choice in &choices {
                let journey = just_after(&lesson.slug, &progress, choice);
                let next = journey.after(lesson, &OUTLINE).lesson;
                let case = format!("{} on {choice:?}", lesson.slug);
                assert_eq!(slug_of(next), slug_of(journey.next(&OUTLINE)), "{case}");
                let is_left = next.is_some_and(|next| !journey.is_finished(next));
                assert_eq!(is_left, finished.len() < all.len(), "{case}");
                let path = journey.path_through(lesson);
                if let Some(on_path) = path.and_then(|path| journey.next_on(path)) {
                    assert_eq!(slug_of(next), Some(&on_path.slug), "{case}");
                }
            }
        }
    }
}

#[test]
fn the_end_page_of_a_link_is_the_latest_place_too() {
    let link = Tab::open("#/09-bully?step=same-silence")
        .press("Enter")
        .address
        .clone();
    let mut tab = Tab::open(&link);
    assert_eq!(*tab.device.bookmarks.borrow(), "");
    tab.press("Enter");
    assert_eq!(*tab.device.bookmarks.borrow(), "09-bully same-silence\n");
}
