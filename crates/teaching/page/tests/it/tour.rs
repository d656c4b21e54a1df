//! The home page's tour: what a course offers, and how each demonstration answers a visitor.

use faultline_experiments::demo::{DEMOS, Demo, answer};
use faultline_lesson::Course;
use faultline_lesson::outline::Outline;
use faultline_page::playback::{HasPlayback as _, Tick};
use faultline_page::tour::{self, LiveDemo};
use faultline_view::display::{DisplayList, Size};
use faultline_view::{legibility, mechanism};
use proptest::prelude::*;

use crate::support::COURSE;

const FRAME_MS: f64 = 100.0;
/// A visitor waits no longer than this for an answer.
const MAX_WAIT_FRAMES: usize = 150;

struct Visit {
    live: LiveDemo,
    now_ms: f64,
}

impl Visit {
    fn of(demo: &'static Demo) -> Self {
        let system = faultline_systems::find(demo.system).unwrap();
        let mut session = tour::open(demo, system).unwrap();
        assert!(session.settle(u64::MAX).reached);
        Self {
            live: LiveDemo::new(demo, session),
            now_ms: 0.0,
        }
    }

    fn to(system: &str) -> Self {
        Self::of(DEMOS.iter().find(|demo| demo.system == system).unwrap())
    }

    fn watch(&mut self, frames: usize) {
        for _ in 0..frames {
            self.now_ms += FRAME_MS;
            let tick = Tick {
                now_ms: self.now_ms,
                watched_pane: Some(0),
                is_stepped: false,
            };
            self.live.playback_mut().advance(tick, || 0.0);
            self.live.follow(Some(answer));
        }
    }

    /// The words beneath the stage, once the latest move has been answered.
    fn words(&mut self) -> String {
        for _ in 0..MAX_WAIT_FRAMES {
            if let Some(answer) = self.live.answer() {
                return format!("{} {answer}", self.live.caption()).replace('\u{a0}', " ");
            }
            self.watch(1);
        }
        panic!("no answer to \"{}\"", self.live.caption());
    }

    fn press(&mut self) -> String {
        self.live.press();
        self.live.follow(Some(answer));
        assert_eq!(self.live.answer(), None, "the words came before the effect");
        self.words()
    }

    fn click(&mut self, node: &str) -> String {
        self.live.click(node);
        self.words()
    }

    fn node_names(&self) -> Vec<String> {
        let names = self.live.playback().session().lab(0).node_names();
        names.iter().map(ToString::to_string).collect()
    }
}

#[test]
fn the_button_leads_through_each_idea() {
    let mut transcript = String::new();
    for demo in &DEMOS {
        let mut visit = Visit::of(demo);
        assert_eq!(visit.live.caption(), demo.introduction);
        for _ in 0..4 {
            let label = visit.live.suggestion().label;
            transcript += &format!("[{label}] {}\n", visit.press());
        }
    }
    assert_eq!(transcript, include_str!("tour.txt"));
}

#[test]
fn a_click_is_answered_for_the_node_that_was_clicked() {
    let mut election = Visit::to("bully");
    assert_eq!(
        election.click("4"),
        "You crashed node 4. Node 5 still leads, as the highest live node."
    );
    let words = election.click("5");
    assert!(
        words.starts_with("You crashed the leader. Node 3 takes over"),
        "{words}"
    );
    let words = Visit::to("sharding").click("B");
    assert!(words.ends_with("all from node B."), "{words}");
    let mut balancing = Visit::to("service");
    balancing.live.click("client");
    assert_eq!(balancing.live.caption(), DEMOS[0].introduction);
}

#[test]
fn overlapping_bursts_are_counted_together() {
    let mut visit = Visit::to("rate-limit");
    visit.live.press();
    let words = visit.press();
    assert!(
        words.contains("rejects 19 of this user\u{2019}s last 24"),
        "{words}"
    );
}

#[test]
fn a_move_is_not_credited_with_the_one_before() {
    let mut ring = Visit::to("sharding");
    ring.live.press();
    ring.watch(1);
    assert_eq!(
        ring.press(),
        "You added a node. 19.3% of the keys move, all to node E."
    );
    let caption = ring.live.playback().view(0).mechanism.describe().join(" ");
    assert!(caption.contains("193\u{a0}keys moved"), "{caption}");

    let mut election = Visit::to("bully");
    let words = [(); 3].map(|()| election.press());
    assert!(
        words[2].ends_with("Node 4 takes over after 2.9 s."),
        "{words:?}"
    );
}

proptest! {
    #![proptest_config(crate::seeded(6, 200))]

    #[test]
    fn the_last_of_any_hasty_moves_is_answered(
        moves in prop::collection::vec((0..8_usize, 0..25_usize), 1..10),
    ) {
        for demo in &DEMOS {
            let mut visit = Visit::of(demo);
            for (index, frames) in &moves {
                match visit.node_names().get(*index) {
                    Some(node) => visit.live.click(node),
                    None => visit.live.press(),
                }
                visit.watch(*frames);
            }
            let label = visit.live.suggestion().label;
            visit.live.press();
            let words = visit.words();
            prop_assert!(words.starts_with("You "), "{label}: {words}");
        }
    }
}

#[test]
fn a_demonstration_plays_on_past_the_end_of_its_timeline() {
    let mut visit = Visit::to("rate-limit");
    let end = visit.live.playback().session().end();
    visit.live.play();
    visit.watch(300);
    assert!(visit.live.playback().session().now() > end);
}

#[test]
fn every_demonstration_is_legible_on_a_phone_and_a_laptop() {
    let mut problems = Vec::new();
    for demo in &DEMOS {
        let mut visit = Visit::of(demo);
        for presses in 0..4 {
            for size in [Size::new(328.0, 270.0), Size::new(640.0, 370.0)] {
                let playback = visit.live.playback();
                let mut list = DisplayList::new();
                mechanism::paint(&playback.view(0), size, playback.focus(), &mut list);
                let found = legibility::faults(&list, size).into_iter();
                let place = format!("{} at {}, after {presses}", demo.system, size.width);
                problems.extend(found.map(|fault| format!("{place}: {fault}")));
            }
            visit.press();
        }
    }
    assert_eq!(problems, [""; 0]);
}

#[test]
fn a_course_of_other_lessons_gets_its_featured_ones_or_no_tour() {
    let plain = Outline::default();
    let first = |course, outline| tour::first_demo(course, outline).map(|demo| demo.system);
    assert_eq!(tour::lessons(&COURSE, &plain).len(), 7);
    assert_eq!(first(&COURSE, &plain), Some("bully"));
    for demo in &DEMOS {
        assert_eq!(tour::demo_of(&COURSE, demo.lesson), Some(demo));
    }

    let mut partial: Course = COURSE.clone();
    partial.lessons.retain(|lesson| lesson.slug != "08-gossip");
    assert_eq!(tour::lessons(&partial, &plain), [""; 0]);
    assert_eq!(first(&partial, &plain), None);

    let featured = ["17-agreement", "06-quorums"];
    let outline_with_featured = Outline {
        featured: featured.map(str::to_owned).into(),
        lessons: Vec::new(),
    };
    assert_eq!(tour::lessons(&partial, &outline_with_featured), featured);
    assert_eq!(first(&partial, &outline_with_featured), Some("quorum"));
    assert_eq!(tour::demo_of(&partial, "17-agreement"), None);
}
