//! `@fold`, the cluster's queries and `RegisterHistory` agree with rereading the whole history.

use faultline_lesson::Course;
use faultline_run::Run;
use faultline_session::Session;
use faultline_systems::hosted;
use faultline_systems::testing::numbers;

use crate::lessons::settle;

const PROTOCOL: &str = include_str!("protocol_queries/protocol.py");

#[test]
fn incremental_answers_are_those_of_a_rescan() {
    hosted::install(faultline_declarations::read("queries", PROTOCOL).unwrap());
    let run = Run {
        code: PROTOCOL.into(),
        ..Run::of_system("queries", 1)
    };
    let mut session = Session::open(&Course::default(), run).unwrap();
    settle(&mut session);
    session.seek("10s".parse().unwrap(), u64::MAX);
    let [folded, compared, violations] =
        numbers(session.lab(0), ["folded", "compared", "violations"]);
    assert_eq!((folded, compared), (28.0, 28.0));
    assert!((10.0..90.0).contains(&violations), "{violations}");
}
