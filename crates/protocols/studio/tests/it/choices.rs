//! A design defines its own names for choices such as balancing policies, because they are part of
//! its file format. The parts look up the lessons' implementations by those names, so the two lists
//! must agree.

use faultline_load::rate_limit::limiter::Algorithm;
use faultline_load::service::policy::Policy;
use faultline_runtime::FromValue;
use faultline_studio::design::Kind;

fn assert_implemented<T: FromValue>(kind: Kind, setting: &str) {
    let spec = kind
        .specs()
        .iter()
        .find(|spec| spec.name == setting)
        .unwrap();
    let choices = spec.kind.extremes();
    assert!(!choices.is_empty());
    for choice in choices {
        assert!(T::from_value(choice).is_some(), "{setting} = {choice}");
    }
}

#[test]
fn the_lessons_implement_every_policy_and_limiter_of_a_design() {
    assert_implemented::<Policy>(Kind::Balancer, "policy");
    assert_implemented::<Algorithm>(Kind::Limiter, "algorithm");
}
