use std::cell::Cell;

use faultline_lesson::Course;
use faultline_run::Run;

use super::*;

const CURSOR: Time = Time::from_secs(20);

/// Runs frames that each have time for one slice of work, and returns how many it took.
fn catch_up(playback: &mut Playback) -> u32 {
    let tick = Tick {
        now_ms: 0.0,
        watched_pane: None,
        is_stepped: false,
    };
    let clock = Cell::new(0.0);
    let mut frames = 0;
    while playback.session().is_catching_up() {
        assert_eq!(playback.session().now(), CURSOR);
        playback.advance(tick, || clock.replace(clock.get() + CATCH_UP_BUDGET_MS));
        frames += 1;
    }
    frames
}

#[test]
fn a_changed_studio_run_returns_to_its_cursor_over_many_frames_and_plays_on() {
    let open = |run| Session::open(&Course::default(), run).unwrap();
    let run = Run {
        at: CURSOR.as_nanos(),
        ..Run::of_system("studio", 1)
    };
    let mut playback = Playback::new(open(run), 1.0);
    playback.play_to_end();
    let changes: [fn(&mut Session) -> bool; 3] = [
        |session| session.set_seed(2).is_ok(),
        |session| session.insert(Time::from_secs(1), "loss 5").is_ok(),
        Session::undo,
    ];
    for change in changes {
        assert!(playback.change(change));
        let at_once = open(playback.session().run());
        assert!(catch_up(&mut playback) > 5);
        assert_eq!(
            playback.session().lab(0).fingerprint(),
            at_once.lab(0).fingerprint()
        );
        assert!(playback.is_playing());
    }
}
