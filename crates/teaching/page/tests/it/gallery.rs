//! The gallery of playgrounds, for our course and for a choice of its lessons.

use faultline_lesson::Course;
use faultline_page::site::gallery::{KEY_TOPICS, Shelf, System, arrange};

use crate::support::COURSE;

fn systems(course: &Course) -> Vec<System> {
    let systems = course.systems().into_iter();
    systems
        .map(|system| {
            (
                system.name.into(),
                system.title.into(),
                system.summary.into(),
            )
        })
        .collect()
}

fn course_with(slugs: &[&str]) -> Course {
    let mut course = COURSE.clone();
    course
        .lessons
        .retain(|lesson| slugs.contains(&lesson.slug.as_str()));
    course
}

fn pictures<'a>(shelf: &Shelf<'a>) -> Vec<&'a str> {
    shelf
        .exhibits
        .iter()
        .filter_map(|exhibit| exhibit.lesson)
        .collect()
}

#[test]
fn every_system_but_the_studio_is_shown_once_with_a_line() {
    for course in [
        COURSE.clone(),
        course_with(&["01-nodes", "47-paxos"]),
        course_with(&[]),
    ] {
        let systems = systems(&course);
        let shelves = arrange(&course, &systems);
        let exhibits = shelves.iter().flat_map(|shelf| &shelf.exhibits);
        assert!(exhibits.clone().all(|exhibit| exhibit.line.ends_with('.')));
        let mut shown: Vec<_> = exhibits.map(|exhibit| exhibit.system).collect();
        shown.push("studio");
        shown.sort_unstable();
        let mut all: Vec<_> = systems.iter().map(|(name, ..)| name.as_str()).collect();
        all.sort_unstable();
        assert_eq!(shown, all);
    }
}

#[test]
fn our_course_begins_with_the_key_topics_and_has_a_picture_for_every_system() {
    let systems = systems(&COURSE);
    let shelves = arrange(&COURSE, &systems);
    assert_eq!(shelves[0].title, KEY_TOPICS);
    assert_eq!(
        pictures(&shelves[0]).join(" "),
        "03-balancing 04-rate-limiting 05-sharding 06-quorums 08-gossip 09-bully 10-breaker"
    );
    for shelf in &shelves {
        assert_eq!(
            pictures(shelf).len(),
            shelf.exhibits.len(),
            "{}",
            shelf.title
        );
    }
}

#[test]
fn another_course_begins_with_its_own_systems_and_borrows_only_its_own_pictures() {
    let course = course_with(&["01-nodes", "47-paxos"]);
    let all = systems(&course);
    let shelves = arrange(&course, &all);
    let borrowed: Vec<_> = shelves.iter().map(pictures).collect();
    assert_eq!(borrowed, [vec!["01-nodes"], vec!["47-paxos"], vec![]]);

    let course = course_with(&["47-paxos"]);
    let all = systems(&course);
    assert_eq!(arrange(&course, &all)[0].exhibits[0].system, "paxos");
}
