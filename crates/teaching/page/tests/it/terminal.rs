//! The terminal: a hand-out is typed line by line, and does what it says.

use std::rc::Rc;

use faultline_page::Message;
use faultline_page::intent::Intent;
use faultline_page::playback::HasPlayback as _;
use faultline_session::reader::console::Console;

use crate::support::{COURSE, Tab, assert_says, opening};

/// Types a line, lets time run until it is answered, and returns the answer.
fn answer(tab: &mut Tab, console: &mut Console, line: &str) -> String {
    console.enter(line);
    loop {
        let playback = tab.state.playback_mut();
        playback.change(|session| console.turn(session, &COURSE));
        if !console.is_busy() {
            return console.entries().last().unwrap().text.clone();
        }
        playback.play_to_end();
        assert!(playback.is_playing(), "{line} is never answered");
        tab.send(Message::Changed).wait(200);
    }
}

#[test]
fn a_guides_cluster_plays_in_real_time_and_soon_reaches_the_address() {
    let device = Rc::default();
    let mut tab = Tab::start(opening("#/raft", &device), Rc::clone(&device), false);
    let mut console = Console::for_printing();
    tab.wait(2_000);
    answer(&mut tab, &mut console, "distributed_demo.py --machine-id 2");
    tab.send(Intent::Staged(console.take_staged().unwrap()));
    let playback = tab.state.playback();
    assert_eq!((playback.speed(), playback.has_slow_motion()), (1.0, false));

    answer(&mut tab, &mut console, "fail 5");
    tab.wait(1_000);
    assert!(tab.state.playback().is_playing());
    let reloaded = opening(&tab.address, &device).session;
    assert_eq!(reloaded.commands().last().unwrap().text, "crash 5");
}

#[test]
fn the_chat_works_for_as_long_as_a_majority_is_up() {
    let mut tab = Tab::present("#/18-chat");
    let mut console = Console::default();
    for (line, expected) in [
        ("status", "Node 3  ● Online"),
        ("test", "Test passed."),
        ("fail 3", "Done."),
        ("status", "Node 3  ○ Offline"),
        ("test", "Test passed."),
        ("start 3", "Done."),
        ("fail 1", "Done."),
        ("fail 4", "Done."),
        ("test", "Test passed."),
        ("fail 5", "Done."),
        ("test", "Test failed."),
        ("start 1", "Done."),
        ("start 4", "Done."),
        ("start 5", "Done."),
        ("test", "Test passed."),
        ("fail 2", "Done."),
        ("test", "Test passed."),
    ] {
        assert_says(answer(&mut tab, &mut console, line), expected);
    }
}
