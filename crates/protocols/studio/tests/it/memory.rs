//! A run that would need too much memory ends early, and says why.

use faultline_runtime::Lab;
use faultline_runtime::testing::{numbers, seek};
use faultline_sim::{Span, Time};
use faultline_studio::explain::{Topic, explain};
use faultline_testing::seeds;

use crate::graph::explain::expect_same_culprit;
use crate::parts::{expect_none, play};

/// One case per line: routes, settings, commands, and the largest use of memory. Each case takes a
/// few seconds and up to a gigabyte, so only a full sweep goes beyond the first.
const CASES: &str = "
Users>Shop>Provider | FLOOD Shop.Provider.timeout=60s Shop.Provider.max_calls=1 Shop.Provider.excess=wait | | calls from Shop to Provider
Users>Shop>Provider | FLOOD Shop.Provider.timeout=60s | | calls from Shop to Provider
Users>Shop>Provider | FLOOD Shop.Provider.timeout=1ms | | unfinished calls and messages
Users>Shop>Search | FLOOD Shop.Search.fan_out=100 Shop.Search.timeout=10ms | 0s pause Search1 | unfinished calls and messages
Users>Shop>A | Users.rate=5000 Users.writes=100 Shop.workers=256 Shop.A.fan_out=4 A.replicas=5 A.workers=256 A.write_time=1ms | | stored writes";

fn run_to_early_end(case: &str) -> (Lab, Time) {
    let fields: Vec<&str> = case.split('|').map(str::trim).collect();
    let [routes, settings, commands, largest] = fields.try_into().unwrap();
    let mut flood =
        "Users.rate=19000 Users.writes=0 Shop.workers=256 Shop.service_time=1ms".to_owned();
    if routes.ends_with("Provider") {
        flood += " Shop.Provider.fan_out=100 Provider.service_time=10s";
    }
    let mut lab = play(routes, &settings.replace("FLOOD", &flood), commands, "0s").untraced();
    while lab.early_end().is_none() {
        assert!(lab.now() < Time::from_secs(60), "{case}");
        lab.seek(lab.now() + Span::from_millis(100), u64::MAX);
    }
    let end = lab.early_end().unwrap();
    assert!(end.cause.ends_with(largest), "{case}: {end}");
    (lab, end.at)
}

#[test]
fn a_run_ends_at_its_memory_limit_and_nothing_restarts_it() {
    let cases: Vec<_> = CASES.trim().lines().collect();
    for number in seeds(1, cases.len() as u64) {
        let (mut lab, ended) = run_to_early_end(cases[(number - 1) as usize % cases.len()]);
        let work = |lab: &Lab| numbers(lab, ["calls", "succeeded", "failed"]);
        let done = work(&lab);
        for command in ["resume Users", "restart Shop1"] {
            lab.insert(lab.now(), command).unwrap();
        }
        let later = lab.now() + Span::from_secs(1);
        seek(&mut lab, &later.to_string());
        assert_eq!(work(&lab), done);
        assert_eq!(lab.early_end().map(|end| end.at), Some(ended));
        expect_none(&lab, "lost_writes");
        expect_same_culprit(&lab);
        let explanation = explain(&lab);
        assert_eq!(explanation.topic, Topic::Stopped);
        assert!(
            explanation.text.contains("memory limit"),
            "{}",
            explanation.text
        );
    }
}
