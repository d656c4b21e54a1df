//! A brief's rules on the shape of a design, and the fixed settings, such as latencies, that added
//! parts get.

use faultline_studio::design::{Connection, Design, Item, Kind, Part};

use super::{amended, assert_says, brief, design};

const USERS: usize = 0;
const SHOP: usize = 1;
const DATABASE: usize = 2;

fn value(design: &Design, name: &str) -> String {
    let found = design
        .parameters()
        .into_iter()
        .find(|parameter| parameter.name == name);
    found.unwrap().value.to_string()
}

#[test]
fn the_starters_parts_stay_unless_the_brief_lets_them_go() {
    let brief = brief("data");
    let rules = brief.rules();
    let starter = brief.starter();
    assert_says(
        &rules.remove(starter, SHOP).unwrap_err(),
        "remove or rename Shop",
    );
    for part in [USERS, SHOP, DATABASE] {
        let renamed = starter.rename(part, "Other").unwrap();
        assert_says(&rules.check(&renamed).unwrap_err(), "remove or rename");
    }
    let lenient = amended(&brief, |terms| terms.remove.push("service".into()));
    assert_eq!(
        lenient.rules().remove(starter, SHOP).unwrap().parts.len(),
        2
    );
}

#[test]
fn added_parts_are_limited_in_kind_and_number() {
    let brief = brief("surge");
    let rules = brief.rules();
    let starter = brief.starter();
    assert_eq!(
        rules.offers(starter, Item::Part(USERS)),
        [Kind::Balancer, Kind::Limiter]
    );
    assert_says(
        &rules.add(starter, Kind::Clients).unwrap_err(),
        "add clients",
    );
    assert_says(
        &rules.add(starter, Kind::Service).unwrap_err(),
        "add a service",
    );
    let (limited, _) = rules.add(starter, Kind::Limiter).unwrap();
    assert_says(
        &rules.add(&limited, Kind::Limiter).unwrap_err(),
        "only one rate limiter",
    );
}

#[test]
fn new_parts_get_the_briefs_physics_and_leave_no_trace() {
    let brief = brief("surge");
    let rules = brief.rules();
    let mut design = brief.starter().clone();
    for kind in rules.kinds() {
        let (added, part) = rules.add(&design, kind).unwrap();
        assert_eq!(rules.remove(&added, part).unwrap(), design);
        design = added;
    }
    assert_eq!(value(&design, "Consumer.service_time"), "20ms");
    assert_eq!(value(&design, "Shop.Cache.timeout"), "20ms");
    assert_eq!(value(&design, "Users.RateLimiter.latency"), "10ms");
    assert_eq!(value(&design, "LoadBalancer.Shop.latency"), "1ms");
}

#[test]
fn a_new_shard_copies_the_learners_choices_and_joins_during_the_run() {
    let brief = brief("data");
    let (sharded, _) = brief
        .rules()
        .add(&design("starter", "A.replicas=2"), Kind::Router)
        .unwrap();
    assert_eq!(
        ["B.replicas", "B.joins_at"].map(|name| value(&sharded, name)),
        ["2", "2s"]
    );
    for (time, rule) in [("0s", "between 1s and 20s"), ("8s", "before the run ends")] {
        let design = sharded.with_parameters(&[("B.joins_at", time)]).unwrap();
        assert_says(&brief.rules().check(&design).unwrap_err(), rule);
    }
}

#[test]
fn requests_cannot_bypass_the_starters_service() {
    const RULE: &str = "every request from Users must go through Shop";
    let brief = amended(&brief("data"), |terms| terms.add.push(("queue".into(), 1)));
    let rules = brief.rules();
    let (mut design, proxy) = rules
        .insert(brief.starter(), Kind::Service, Item::Part(USERS))
        .unwrap();
    assert_says(
        &rules
            .insert(&design, Kind::Cache, Item::Part(proxy))
            .unwrap_err(),
        RULE,
    );

    // Shop is left with the writes, as a queue's consumer.
    let onward = design.next(proxy).unwrap();
    let queue = design.parts.len();
    design.connections[onward].to = DATABASE;
    design.parts.push(Part::new("Queue", Kind::Queue));
    design
        .connections
        .extend([Connection::new(proxy, queue), Connection::new(queue, SHOP)]);
    design.validate().unwrap();
    assert_says(&rules.check(&design).unwrap_err(), RULE);
}

#[test]
fn a_brief_that_starts_from_a_chain_refuses_branches_and_newer_settings() {
    let brief = brief("data");
    let rules = brief.rules();
    let starter = brief.starter();
    let (branched, _) = starter.branch(SHOP, Kind::Service).unwrap();
    assert_says(
        &rules.check(&branched).unwrap_err(),
        "Shop can pass its requests on to only one",
    );
    assert_says(
        &rules.add(starter, Kind::Outside).unwrap_err(),
        "add an outside service",
    );
    for setting in [
        "Site.zones=3",
        "Shop.autoscale=on",
        "Shop.A.optional=on",
        "A.flush_every=1s",
    ] {
        assert_says(
            &rules.check(&design("starter", setting)).unwrap_err(),
            "is fixed",
        );
    }
}

#[test]
fn a_brief_that_allows_branches_keeps_the_starters_calls() {
    let brief = amended(&brief("data"), |terms| {
        terms.add.push(("outside-service".into(), 1))
    });
    let rules = brief.rules();
    rules.add(brief.starter(), Kind::Outside).unwrap();
    let (design, proxy) = rules
        .insert(brief.starter(), Kind::Service, Item::Part(USERS))
        .unwrap();
    let design = design.connect(proxy, DATABASE).unwrap();
    let call = design.connection(SHOP, DATABASE).unwrap();
    assert_says(
        &rules.check(&design.disconnect(call).unwrap()).unwrap_err(),
        "Shop must call Database A",
    );
}
