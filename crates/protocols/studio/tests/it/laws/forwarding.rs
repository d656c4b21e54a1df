//! Inserting a service that only forwards changes no store's contents.

use faultline_sim::{Purpose, Stream};
use faultline_studio::design::{Connection, Design, Item, Kind, Part};

use super::generator::{self, Balancers, set};
use super::record::Record;
use super::{design_from_routes, sweep};

/// How many of a design's connections are tried.
const CONNECTIONS_TRIED: usize = 4;

/// The design with a forwarding service inserted on a connection, if the result is valid.
fn with_forwarder(design: &Design, call: usize) -> Option<Design> {
    // Skip caches and queues, which would have a different job if they were attached to the
    // forwarder.
    if design.ends(call).1.is_aside() {
        return None;
    }
    let mut design = design.clone();
    let forwarder = design.parts.len();
    design.parts.push(Part::new("Forwarder", Kind::Service));
    let callee = std::mem::replace(&mut design.connections[call].to, forwarder);
    design.connections.push(Connection::new(forwarder, callee));
    let onward = Item::Connection(design.connections.len() - 1);
    let key = design.connections[call].settings.bool("pass_key");
    set(&mut design, onward, &format!("pass_key={key}"));
    set(
        &mut design,
        Item::Part(forwarder),
        "workers=64 service_time=1ms",
    );
    design.validate().is_ok().then_some(design)
}

/// How the stores of a design differ from those of the original run.
fn difference(original: &Record, design: &Design, seed: u64) -> Option<String> {
    let before = original.contents();
    let after = Record::drained(design, Vec::new(), seed).contents();
    let mut writes = before.keys().chain(after.keys());
    let write = writes.find(|write| before.get(write) != after.get(write))?;
    let (before, after) = (before.get(write), after.get(write));
    Some(format!(
        "write {write} is in {after:?}, but was in {before:?}"
    ))
}

#[test]
fn a_service_that_only_forwards_changes_no_store() {
    sweep(25, 300, |seed| {
        let design = generator::design(seed, Balancers::OneService);
        let original = Record::drained(&design, Vec::new(), seed);
        let mut calls = Vec::from_iter(0..design.connections.len());
        Stream::derive(seed, Purpose::Chaos, 6).shuffle(&mut calls);
        calls
            .into_iter()
            .filter_map(|call| Some((call, with_forwarder(&design, call)?)))
            .take(CONNECTIONS_TRIED)
            .filter_map(|(call, edited)| {
                let place = design.label(Item::Connection(call));
                Some(format!(
                    "on {place}, {}",
                    difference(&original, &edited, seed)?
                ))
            })
            .collect()
    });
}

#[test]
fn a_forwarder_that_drops_or_repeats_writes_is_caught() {
    let design = design_from_routes(
        "Users>Shop>Provider Shop>A Shop>Queue>Worker>Provider",
        "Users.writes=30 Users.payments=20",
    );
    let original = Record::drained(&design, Vec::new(), 1);
    for (call, onward, is_broken) in [
        (1, "", false),
        (2, "", false),
        (2, "requests=payments", true),
        (2, "fan_out=2", true),
    ] {
        let mut edited = with_forwarder(&design, call).unwrap();
        set(
            &mut edited,
            Item::Connection(design.connections.len()),
            onward,
        );
        let found = difference(&original, &edited, 1);
        assert_eq!(found.is_some(), is_broken, "{call} {onward}: {found:?}");
    }
}
