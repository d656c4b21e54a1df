//! Changing the settings of runs that have a program or a protocol in Python.

use faultline_page::intent::Intent;

use crate::support::experiments::{experiment, starts};
use crate::support::{SHARDING, Tab};

#[test]
fn the_screen_stays_true_whatever_is_changed() {
    let starts = starts(true);
    let seeds = faultline_testing::seeds(4, starts.len() as u64);
    let accepted = seeds.map(|seed| experiment(&starts[seed as usize - 1], seed));
    assert!(accepted.sum::<usize>() > 0);
}

#[test]
fn a_router_of_ones_own_takes_the_strategies_out_of_the_titles() {
    let mut tab = Tab::open(SHARDING);
    let router = "def get_node(key):\n    return nodes[0]\n";
    let titles = tab.send(Intent::Code(router.to_owned())).rest().titles();
    assert_eq!([&titles[0][0], &titles[1][0]], ["Your router"; 2]);
}

#[test]
fn a_typed_time_beyond_the_end_is_recorded_and_reached() {
    let mut tab = Tab::paused("#/28-ball");
    let beyond = tab.session().end().as_nanos() + 2_000_000_000;
    tab.send(Intent::Seek(beyond)).rest();
    assert_eq!(tab.session().now().as_nanos(), beyond);
}

#[test]
fn an_unsolved_program_that_meets_a_later_check_does_not_leave_the_step() {
    let tab = Tab::paused("#/20-one-server?step=found");
    assert_eq!(tab.session().step_id(), "found");
    assert_ne!(tab.heading(), "Your own experiment");
}
