//! Slow motion makes quick messages visible, within a bounded delay and without changing the run.

use faultline_lesson::Course;
use faultline_run::{Run, TimedCommand};
use faultline_session::Session;
use faultline_session::reader::pacing::{Frame, Pacer};
use faultline_sim::Time;

const FRAME_SECONDS: f64 = 1.0 / 60.0;

fn open(system: &str, params: &[(&str, &str)], commands: &[(u64, &str)]) -> Session {
    let mut run = Run::of_system(system, 1);
    for (name, value) in params {
        run.params.push((name.to_string(), value.to_string()));
    }
    for (seconds, text) in commands {
        run.place(TimedCommand::new(
            Time::from_secs(*seconds).as_nanos(),
            *text,
        ));
    }
    Session::open(&Course::default(), run).expect("it opens")
}

/// Plays at real speed; returns the total number of frames, and the number in which `shows` holds.
fn play(session: &mut Session, seconds: u64, shows: impl Fn(&Session) -> bool) -> (u32, u32) {
    let frame = Frame {
        pane: 0,
        seconds: FRAME_SECONDS,
        speed: 1.0,
        until: Time::from_secs(seconds),
        max_events: 20_000,
    };
    let mut pacer = Pacer::default();
    let mut frames = 0;
    let mut seen = 0;
    while session.now() < frame.until {
        pacer.advance(session, frame);
        frames += 1;
        seen += u32::from(shows(session));
        assert!(frames < 10_000, "playback is stuck at {}", session.now());
    }
    (frames, seen)
}

#[test]
fn a_message_of_two_milliseconds_is_on_the_stage_for_half_a_second() {
    let start = || open("bully", &[("latency", "2ms")], &[(2, "crash 3")]);
    let mut session = start();
    session.seek(Time::from_secs(2), u64::MAX);
    let announces = |session: &Session| {
        let messages = session.view(0).cluster.messages;
        messages.iter().any(|message| message.name == "Coordinator")
    };
    let (_, seen) = play(&mut session, 9, announces);
    assert!(
        seen >= 30,
        "the new leader's message shows in {seen} frames"
    );

    let mut plain = start();
    plain.seek(Time::from_secs(9), u64::MAX);
    assert_eq!(session.fingerprint(), plain.fingerprint());
}

#[test]
fn steady_traffic_makes_playback_at_most_half_as_long_again() {
    let mut session = open("bully", &[("poll_every", "100ms"), ("nodes", "9")], &[]);
    session.seek(Time::from_secs(5), u64::MAX);
    let (frames, _) = play(&mut session, 25, |_| false);
    let seconds = f64::from(frames) * FRAME_SECONDS;
    assert!((22.0..34.0).contains(&seconds), "20 s took {seconds} s");
}
