//! Every confirmed write reaches each store that should get it, or is reported.

use std::collections::BTreeSet;

use faultline_runtime::testing::number;
use faultline_studio::design::{Design, Kind};

use super::generator::{self, Balancers};
use super::manual::reach;
use super::record::Record;
use super::{design_from_routes, sweep};

/// Counts of a run's confirmed writes, by outcome.
#[derive(Default)]
struct Tally {
    /// They lack a store that they were certain to reach.
    incomplete: u32,
    /// They are in a store that no route leads to.
    off_route: u32,
    /// They are in no store.
    in_no_store: u32,
    /// An optional call failed.
    degraded: u32,
    /// They were certain to reach a provider, and none has them.
    unpaid: u32,
    /// An optional call failed, and no provider has them.
    perhaps_unpaid: u32,
}

fn tally(design: &Design, record: &Record) -> Tally {
    let contents = record.contents();
    let degraded = record.degraded();
    let has_provider = |stores: &BTreeSet<usize>| {
        let mut providers = design.parts_of(Kind::Outside);
        providers.any(|provider| stores.contains(&provider))
    };
    let mut tally = Tally::default();
    for write in record.confirmed() {
        let expected = reach(design, write.group.into(), write.operation);
        let copies = contents.get(&write.id).into_iter().flatten();
        let stores: BTreeSet<usize> = copies.map(|(store, _)| *store).collect();
        let is_degraded = degraded.contains(&write.id);
        tally.incomplete += u32::from(!stores.is_superset(&expected.certain));
        tally.off_route += u32::from(!stores.is_subset(&expected.possible));
        tally.in_no_store += u32::from(stores.is_empty());
        tally.degraded += u32::from(is_degraded);
        tally.unpaid += u32::from(has_provider(&expected.certain) && !has_provider(&stores));
        tally.perhaps_unpaid += u32::from(is_degraded && !has_provider(&stores));
    }
    tally
}

fn violations(design: &Design, record: &Record) -> Vec<String> {
    let found = tally(design, record);
    let [pending, skipped, unstored, uncharged] = [
        "pending_writes",
        "skipped_writes",
        "unstored_writes",
        "uncharged_payments",
    ]
    .map(|name| number(&record.lab, name) as u32);
    let bounds = [
        ("missed a store", found.incomplete, skipped + pending),
        ("reached a store off their route", found.off_route, 0),
        (
            "are in no store",
            found.in_no_store,
            unstored + skipped + pending,
        ),
        ("were never charged", found.unpaid, uncharged + pending),
        ("count as skipped", skipped, found.degraded),
        ("count as uncharged", uncharged, found.perhaps_unpaid),
    ];
    // After a fault, an attempt that nobody waited for may have stored a write that counts as
    // unstored, by another route. So check that count only in a run without faults.
    let has_no_faults = record.commands.len() == 1;
    let exact = has_no_faults.then_some(("count as unstored", unstored, found.in_no_store));
    bounds
        .into_iter()
        .chain(exact)
        .filter(|(_, count, limit)| count > limit)
        .map(|(what, count, limit)| {
            format!("{count} writes {what}, but only {limit} are explained")
        })
        .collect()
}

#[test]
fn every_confirmed_write_reaches_its_stores_or_is_reported() {
    sweep(100, 1_000, |seed| {
        let mut design = generator::design(seed, Balancers::SeveralServices);
        let commands = generator::random_faults(&mut design, seed);
        violations(&design, &Record::drained(&design, commands, seed))
    });
}

#[test]
fn a_route_that_swallows_writes_is_caught() {
    let routes = "Users>Shop>Stock>A Stock>B Shop>Queue>Worker>A Worker>B";
    let settings = "Users.writes=30 Users.payments=20 Worker.B.requests=payments";
    let design = design_from_routes(routes, settings);
    let violations_with = |run: &Design| violations(&design, &Record::drained(run, Vec::new(), 1));
    assert_eq!(violations_with(&design), [""; 0]);
    // This variant behaves as the design would if the queue wrongly took over the whole call to
    // Stock.
    let swallowing = design_from_routes(routes, &format!("{settings} Shop.Stock.requests=reads"));
    assert!(violations_with(&swallowing)[0].contains("missed a store"));
}
