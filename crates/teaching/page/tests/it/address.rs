//! The address follows the run, and a link opens it or says what is wrong.

use std::rc::Rc;

use faultline_page::{Effect, Notice, link};
use faultline_session::sharing::Address;

use crate::support::{COURSE, SHARDING, Tab, opening, pinned};

/// A run with a parameter, commands, and a cursor between two events.
fn changed_run() -> Tab {
    let mut tab = Tab::open("#/05-sharding?step=modulo-cost");
    tab.go_on();
    tab.adjust("virtual_nodes", "200");
    tab.rest().press("ArrowLeft ArrowLeft ArrowLeft").rest();
    tab
}

fn address_writes(tab: &Tab) -> usize {
    let is_write = |effect: &&Effect| matches!(effect, Effect::WriteAddress(_));
    tab.effects.iter().filter(is_write).count()
}

#[test]
fn the_address_opens_the_same_moment_without_a_notice() {
    let mut tab = changed_run();
    let opened = tab.reload();
    assert_eq!((opened.moment(), opened.step()), (tab.moment(), tab.step()));
    assert_eq!(opened.notices(), []);
}

#[test]
fn the_address_is_written_once_time_stops_and_seldom_while_it_runs() {
    let mut tab = Tab::open(SHARDING);
    tab.effects.clear();
    for _ in 0..5 {
        tab.press("ArrowRight").wait(300);
    }
    assert_eq!(address_writes(&tab), 0);
    assert_eq!(address_writes(tab.wait(500)), 1);

    let mut playground = Tab::just_opened("#/bully");
    assert_eq!(address_writes(playground.wait(20_000)), 2);
}

#[test]
fn an_embedded_stage_keeps_its_address_and_has_no_goals() {
    let run = &COURSE.lesson("06-quorums").unwrap().opening;
    let mut tab = Tab::open(&Address::of_run(run, true).unwrap().to_string());
    assert_eq!(address_writes(tab.press("ArrowLeft").rest()), 0);
    assert!(!tab.state.content().has_goal("in-both"));
}

#[test]
fn a_run_that_replays_differently_opens_and_says_so_once() {
    let address = changed_run().address;
    let device = Rc::default();
    let mut opening = opening(&address, &device);
    opening.expected[0].fingerprint = Some(0x0123_4567_89ab_cdef);
    let mut tab = Tab::start(opening, device, false);
    tab.rest().press("ArrowRight ArrowLeft").rest();
    assert_eq!(tab.notices(), [Notice::ReplaysDifferently]);
}

#[test]
fn a_link_from_before_fingerprints_says_that_it_may_differ() {
    let links = pinned("1386b63/links.tsv");
    let (link, _) = links.split_once('\t').unwrap();
    assert_eq!(Tab::open(link).notices(), [Notice::SavedByOlderVersion]);
}

/// Copies of an address that differ in one character each: changed to another that it may have,
/// changed to one that it may not, and missing.
fn damaged(address: &str) -> impl Iterator<Item = String> {
    address.char_indices().flat_map(move |(offset, old)| {
        let before = &address[..offset];
        let after = &address[offset + old.len_utf8()..];
        let other = if old == 'a' { "b" } else { "a" };
        [other, "\u{fffd}", ""].map(|new| format!("#{before}{new}{after}"))
    })
}

#[test]
fn no_damaged_link_opens_as_another_run() {
    let read = |text: &str| {
        let address = Address::parse(text).map_err(|why| why.to_string())?;
        let Address::Lesson { slug, .. } = &address else {
            panic!("{text} leads to another page");
        };
        let saved = match COURSE.lesson(slug) {
            Some(lesson) => link::read(&address, lesson).map(|contents| contents.run),
            None => address.run().map(|run| run.map(Into::into)),
        };
        let saved = saved.map_err(|why| why.to_string())?;
        Ok::<_, String>(saved.map(|saved| (slug.clone(), saved.run, saved.fingerprint)))
    };
    let address = changed_run().address;
    let intact = read(&address).unwrap();
    let mut refusals = 0;
    for text in damaged(&address[1..]) {
        match read(&text) {
            // A change may be harmless, because Deflate pads its last byte with unused bits.
            Ok(run) => assert_eq!(run, intact, "{text}"),
            Err(why) => {
                assert!(why.len() > 20, "{text} gets only {why:?}");
                refusals += 1;
            }
        }
    }
    assert!(refusals > 300, "only {refusals} links were damaged");
}
