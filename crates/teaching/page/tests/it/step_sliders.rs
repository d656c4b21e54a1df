//! A step's slider answers that step's own question, over its own period. To read every sentence:
//!
//! ```sh
//! FAULTLINE_SWEEP=full cargo test -p faultline-page --test it -- --nocapture every_stop
//! ```

mod stops;

use std::{array, thread};

use faultline_experiments::{Comparison, Outcome, summarise};
use faultline_page::intent::Intent;
use faultline_page::keys::Press;
use faultline_page::playback::HasPlayback as _;
use faultline_session::names;
use faultline_sim::Time;
use faultline_systems::Value;

use crate::support::{TWO_STORES, Tab, assert_says};

const SLOW_SERVER: &str = "#/03-balancing?step=slow";
/// On one thread, the test of every stop would outlast all the others together.
const THREADS: usize = 4;

impl Tab {
    fn set_slider(&mut self, text: &str) -> &mut Self {
        let control = self.state.step_control().unwrap();
        self.send(control.set(text)).rest()
    }

    /// The end of the period of the result on the stage, and the note that names it.
    fn period(&self) -> Option<(Time, Option<String>)> {
        let end = self.state.playback().summary()?.end;
        Some((end, self.state.report_on_run()?.scope))
    }
}

#[test]
fn every_stop_of_every_slider_agrees_with_the_trace_and_the_stage() {
    let sliders = faultline_testing::sample(16, stops::sliders(false));
    let faults_of_part = |part: usize| -> Vec<String> {
        let sliders = sliders.iter().skip(part).step_by(THREADS);
        let faults = sliders.flat_map(|(address, slider)| stops::faults_at_stops(address, slider));
        faults.collect()
    };
    let faults = thread::scope(|scope| {
        let parts: [_; THREADS] = array::from_fn(|part| scope.spawn(move || faults_of_part(part)));
        parts.map(|part| part.join().unwrap()).concat()
    });
    assert!(faults.is_empty(), "\n{}", faults.join("\n"));
}

#[test]
fn the_checker_finds_a_before_that_was_taken_over_the_whole_run() {
    for (address, value, wrong) in [
        (SLOW_SERVER, "10", "Before: node.3.active is"),
        (TWO_STORES, "3", "Before: stale_reads is 15, but 7"),
    ] {
        let unmoved = Tab::paused(address);
        let mut moved = Tab::paused(address);
        let sessions = [unmoved.session(), moved.set_slider(value).session()];
        let [before, after] = sessions.map(|session| {
            let mut to_the_end = Outcome::of(session);
            while !to_the_end.is_complete() {
                to_the_end.advance(u64::MAX);
            }
            to_the_end
        });
        let (whole_run, _) = summarise(Comparison {
            after: &after,
            before: Some(&before),
            question: None,
            step: None,
            titles: &names::titles(sessions[1]),
        });
        assert_says(stops::faults_in(&whole_run, sessions, "").join("\n"), wrong);
    }
}

#[test]
fn the_sentence_is_the_authors_and_quotes_the_narrations_figure() {
    let mut tab = Tab::paused(SLOW_SERVER);
    assert_says(tab.text(), "It has 51 active requests");
    let text = tab.set_slider("10").text();
    assert!(text.starts_with("With 10 requests a second, server 3 has "));
    assert!(text.ends_with(" instead of 51."), "{text}");
    let sentence = &tab.state.playback().summary().unwrap().sentence;
    assert_eq!(sentence.change, "10 requests a second");
    assert_eq!(tab.period(), Some((Time::from_secs(10), None)));

    let control = tab.state.step_control().unwrap();
    tab.send(control.slide(Value::Int(30))).wait(500);
    assert_says(tab.text(), "has 51 active requests, as before.");
}

#[test]
fn the_slider_brings_the_cursor_back_to_the_steps_moment() {
    let mut at_rest = Tab::paused(SLOW_SERVER);
    let expected = (at_rest.set_slider("10").text(), at_rest.moment());
    let leave: [fn(&mut Tab) -> &mut Tab; 4] = [
        |tab| tab.seek(4_000),
        |tab| tab.seek(30_000),
        |tab| tab.press("Space").wait(2_000),
        |tab| tab.send(Press::End).rest(),
    ];
    for leave in leave {
        let mut tab = Tab::open(SLOW_SERVER);
        tab.set_slider("20");
        assert_says(leave(&mut tab).text(), "the same run with your setting");
        assert_eq!(tab.period(), None);
        assert_eq!((tab.set_slider("10").text(), tab.moment()), expected);
        assert!(!tab.is_playing());
    }
    let mut leading_in = Tab::just_opened("#/03-balancing");
    leading_in.wait(500).set_slider("10");
    assert_eq!((leading_in.text(), leading_in.moment()), expected);
}

#[test]
fn playing_up_to_the_steps_moment_stops_there_with_its_result() {
    let mut tab = Tab::open(SLOW_SERVER);
    let expected = (tab.set_slider("10").text(), tab.moment());
    tab.seek(8_000).press("Space").rest();
    assert_eq!((tab.text(), tab.moment()), expected);
}

#[test]
fn any_other_change_has_the_general_sentence_and_names_its_period() {
    let mut tab = Tab::paused(SLOW_SERVER);
    tab.set_slider("10").send(Intent::Seed(7)).rest();
    let general = Some((
        Time::from_secs(30),
        Some("Over the first 30\u{a0}s.".to_owned()),
    ));
    assert_eq!(tab.period(), general);
    assert_eq!(tab.seek(4_000).set_slider("20").period(), general);
    assert_eq!(tab.time(), "4.0 s");

    tab.press("z z").seek(10_000).rest();
    assert_says(tab.text(), "With 10 requests a second, server 3 has ");
}

#[test]
fn a_playgrounds_period_is_named_and_outlasts_the_readers_last_command() {
    let mut tab = Tab::paused("#/service");
    let length = tab.session().duration();
    let note = format!("Over the first {}\u{a0}s.", length.as_secs_f64());
    assert_eq!(tab.period(), Some((Time::ZERO + length, Some(note))));

    tab.seek(length.as_nanos() / 1_000_000 - 500);
    let wanted = tab.session().now() + length.scaled(1.0 / 3.0);
    tab.send(Intent::Inject("crash 2".to_owned())).rest();
    for tab in [&tab.reload(), &tab] {
        let (end, _) = tab.period().unwrap();
        assert!(end >= wanted && end == tab.session().end(), "{end}");
    }
}
