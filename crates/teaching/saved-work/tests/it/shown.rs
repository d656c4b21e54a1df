//! A solution that was shown earns no credit later, by whatever route its attempt comes back.

use faultline_run::{Run, TimedCommand};
use faultline_saved_work::results::reset;
use faultline_saved_work::shown::Shown;
use faultline_session::Session;
use faultline_session::sharing::Address;

use crate::{COURSE, Memory};

/// An attempt with one move and one setting.
fn attempt(command: &str, nodes: &str) -> Session {
    let mut run = Run {
        params: vec![("nodes".into(), nodes.into())],
        ..Run::of_system("bully", 1)
    };
    run.place(TimedCommand::new(1_000, command));
    Session::open(&COURSE, run).unwrap()
}

/// The same attempt as reopened from its link after a reload, with the cursor elsewhere.
fn reloaded(session: &Session) -> Session {
    let run = Run {
        at: 5_000,
        ..session.edits().with_all_params(session.system())
    };
    let link = Address::of_run(&run, false).unwrap().to_string();
    let run = Address::parse(&link).unwrap().run().unwrap().unwrap();
    Session::open(&COURSE, run).unwrap()
}

fn shown(store: &Memory) -> Shown<'_> {
    Shown::read(store, "09-bully", "split")
}

#[test]
fn only_the_learners_own_later_attempts_count_once_the_solution_was_shown() {
    let store = Memory::default();
    let solution = attempt("crash 3", "3");
    shown(&store).note_own(&solution).unwrap();
    assert!(!shown(&store).covers(&solution));
    assert_eq!(store, Memory::default(), "nothing is stored until then");

    shown(&store).note_solution().unwrap();
    assert!(shown(&store).covers(&reloaded(&solution)));
    assert!(!Shown::read(&store, "09-bully", "pings").covers(&solution));

    for own in [attempt("crash 2", "3"), attempt("crash 3", "4")] {
        shown(&store).note_own(&own).unwrap();
        assert!(!shown(&store).covers(&reloaded(&own)));
        assert!(shown(&store).covers(&solution), "by the Back button");
    }

    shown(&store).note_own(&solution).unwrap();
    shown(&store).note_solution().unwrap();
    assert!(shown(&store).covers(&solution), "it was shown again");
    reset(&store, &COURSE).unwrap();
    assert!(!shown(&store).covers(&solution));
}

#[test]
fn a_solution_that_an_earlier_release_showed_stays_shown() {
    let store = Memory::with(&[("faultline.results.v1.09-bully", "goal split shown\n")]);
    assert!(shown(&store).covers(&attempt("crash 3", "3")));
}
