//! Paths, finished lessons, and where *Continue* leads.

use faultline_lesson::Lesson;
use faultline_lesson::outline::{GoalOutline, Outline};
use faultline_page::intent::Intent;
use faultline_page::journey::Journey;
use faultline_saved_work::progress::Progress;

use crate::support::{BULLY, COURSE, Tab, pinned};

pub fn journey<'a>(progress: &'a Progress, choice: &str) -> Journey<'a> {
    Journey {
        course: &COURSE,
        progress,
        bookmarks: String::new(),
        choice: choice.to_owned(),
    }
}

fn lesson(slug: &str) -> &'static Lesson {
    COURSE.lesson(slug).unwrap()
}

fn continues_at(tab: &Tab) -> String {
    let progress = tab.device.progress.borrow();
    let journey = Journey {
        bookmarks: tab.device.bookmarks.borrow().clone(),
        ..journey(&progress, "")
    };
    journey.resume(journey.next(&Outline::default()).unwrap())
}

#[test]
fn continue_returns_to_a_step_that_was_only_jumped_to() {
    let mut tab = Tab::open(BULLY);
    assert_eq!(continues_at(&tab), "#/01-nodes");
    tab.send(Intent::Step(4)).rest();
    let step_address = format!("{BULLY}?step={}", tab.session().step_id());
    assert_eq!(continues_at(&tab), step_address);
    // Neither visiting the first step nor presenting the lesson moves the bookmark.
    assert_eq!(
        continues_at(tab.visit(BULLY).press("f").send(Intent::Step(1))),
        step_address
    );
    let other = "#/05-sharding?step=four";
    assert_eq!(continues_at(&tab.visit(other)), other);
}

#[test]
fn continue_leaves_a_lesson_after_its_main_part_unless_the_learner_went_deeper() {
    let closing = "#/09-bully?step=same-silence";
    assert_eq!(continues_at(Tab::open(closing).press("Enter")), closing);
    let mut tab = Tab::open("#/09-bully?step=two-leaders");
    assert_eq!(continues_at(tab.go_on()), "#/10-breaker");
    assert_eq!(continues_at(tab.go_on()), "#/09-bully?step=back");
    assert_eq!(continues_at(tab.go_on().go_on()), "#/10-breaker");
}

#[test]
fn the_next_lesson_is_on_the_learners_path() {
    let progress = Progress::default();
    for (choice, slug, next) in [
        ("", "05-sharding", Some(6)),
        ("all", "05-sharding", Some(13)),
        ("on-call", "05-sharding", Some(13)),
        ("write-the-code", "01-nodes", Some(28)),
        ("withdrawn", "01-nodes", Some(2)),
        ("key-ideas", "10-breaker", None),
    ] {
        let following = journey(&progress, choice).following(lesson(slug));
        assert_eq!(
            following.map(|lesson| lesson.number),
            next,
            "{choice} {slug}"
        );
    }
}

#[test]
fn a_learner_who_has_not_chosen_sees_all_their_work() {
    for (stored, path) in [
        ("", Some("key-ideas")),
        ("31-echo silent", Some("write-the-code")),
        ("31-echo silent\n09-bully pings", None),
    ] {
        let progress = Progress::parse(stored).unwrap();
        assert_eq!(journey(&progress, "").path().map(|found| &*found.id), path);
    }
}

#[test]
fn times_are_rounded() {
    let progress = Progress::default();
    for (minutes, words) in [
        (12, "15 min"),
        (58, "1 hour"),
        (80, "1½ hours"),
        (110, "2 hours"),
        (1_110, "19 hours"),
    ] {
        let lesson = Lesson {
            minutes,
            ..lesson("31-echo").clone()
        };
        assert_eq!(journey(&progress, "").duration(&[&lesson]), words);
    }
}

/// Checks every point at which a learner could have stopped in an earlier release.
#[test]
fn released_progress_finishes_a_lesson_neither_too_early_nor_too_late() {
    let releases = [
        "1386b63", "84052046", "d0ac6bed", "01aeb788", "cc79062b", "b49450f4", "432c1697",
    ]
    .map(|release| pinned(&format!("{release}/steps.txt")));
    let mut unseen_but_finished = Vec::new();
    for line in releases.iter().flat_map(|text| text.lines()) {
        let words: Vec<_> = line
            .split(' ')
            .filter_map(|word| word.split('=').next())
            .collect();
        let lesson = lesson(words[0]);
        let main = &lesson.steps[..lesson.main_steps()];
        for count in 2..=words.len() {
            let (done, left) = words.split_at(count);
            let progress = Progress::parse(&done.join(" ")).unwrap();
            let journey = journey(&progress, "");
            if journey.is_finished(lesson) {
                let unseen = main.iter().filter(|step| left.contains(&&*step.id));
                unseen_but_finished
                    .extend(unseen.map(|step| format!("{} {}", lesson.slug, step.id)));
            } else {
                let address = journey.resume(lesson);
                let id = address.split_once('=').map_or(&*main[0].id, |(_, id)| id);
                assert!(
                    !left.is_empty() && main.iter().any(|step| step.id == id),
                    "{progress}"
                );
            }
        }
    }
    assert!(unseen_but_finished.is_empty(), "{unseen_but_finished:?}");
}

#[test]
fn released_progress_continues_at_a_step_that_has_moved_earlier() {
    let stored =
        "01-nodes nodes call unknown silence late stored separate dead restarted forgot bob";
    let progress = Progress::parse(stored).unwrap();
    assert_eq!(
        journey(&progress, "").resume(lesson("01-nodes")),
        "#/01-nodes?step=after-all"
    );
}

/// Progress in which the first steps of some lessons are done.
fn progress_through(lessons: &[(&str, usize)]) -> Progress {
    let mut progress = Progress::default();
    for (slug, steps) in lessons {
        let mut lesson_progress = progress.of(slug);
        let done = lesson(slug).steps.iter().take(*steps);
        lesson_progress.done = done.map(|step| step.id.clone()).collect();
        progress.set(slug, lesson_progress);
    }
    progress
}

#[test]
fn the_time_left_leaves_out_the_steps_that_are_done() {
    let half_an_hour = |slug| Lesson {
        minutes: 30,
        ..lesson(slug).clone()
    };
    let [echo, ids] = ["31-echo", "32-unique-ids"].map(half_an_hour);
    let standing = |done: &[(&str, usize)]| {
        let progress = progress_through(done);
        journey(&progress, "").standing(&[&echo, &ids])
    };
    assert_eq!(standing(&[]), "2 lessons, about 1 hour");
    assert_eq!(
        standing(&[("31-echo", 99)]),
        "1 of 2 lessons done, about 30 min left"
    );
    assert_eq!(
        standing(&[("31-echo", 99), ("32-unique-ids", 99)]),
        "2 of 2 lessons done"
    );
    let begun = progress_through(&[("31-echo", 2)]);
    assert!((1..30).contains(&journey(&begun, "").minutes_left(&echo)));
}

#[test]
fn optional_goals_are_counted_separately() {
    let balancing = lesson("03-balancing");
    let deeper = &balancing.steps.last().unwrap().id;
    let goals = ["overloaded", deeper, "a-challenge"].map(|id| GoalOutline {
        id: id.to_owned(),
        title: String::new(),
        puzzle: None,
    });
    let standing = |steps, solved: &[&str]| {
        let progress = progress_through(&[("03-balancing", steps)]);
        journey(&progress, "").goals_summary(balancing, &goals, |id| solved.contains(&id))
    };
    assert_eq!(standing(0, &[]), None);
    assert_eq!(standing(1, &[]).unwrap(), "0 of 1 goal solved");
    assert_eq!(standing(9, &["overloaded"]).unwrap(), "1 of 1 goal solved");
    assert_eq!(
        standing(9, &["overloaded", deeper, "a-challenge"]).unwrap(),
        "1 of 1 goal solved, and 2 optional ones"
    );
    assert_eq!(standing(0, &[deeper]).unwrap(), "1 optional goal solved");
}
