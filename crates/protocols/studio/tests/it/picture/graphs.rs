//! Any graph is laid out tidily.

use faultline_sim::{Purpose, Stream};
use faultline_studio::design::{Design, Item, Kind};
use faultline_studio::picture::{Layout, needed};
use faultline_view::display::Point;

use super::{LAPTOP, PHONE, check, play, variant};

const NAMES: [&str; 8] = [
    "Search",
    "Accounts",
    "Inventory",
    "Ads",
    "Notifications",
    "Pricing",
    "Fraud checks",
    "Reviews",
];
#[rustfmt::skip]
const SETTINGS: [(&str, &str); 12] = [
    ("waiting", "hold"), ("instances", "3"), ("autoscale", "on"), ("zone", "b"),
    ("flush_every", "1s"), ("workers", "200"), ("optional", "on"), ("requests", "payments"),
    ("requests", "reads"), ("fan_out", "2"), ("max_calls", "1"), ("breaker", "on"),
];

/// A random tree of `parts` parts, with up to `shortcuts` more connections between its branches.
pub fn graph(seed: u64, parts: usize, shortcuts: usize) -> Design {
    let random = &mut Stream::derive(seed, Purpose::Chaos, 1);
    let mut design = variant(
        "starter",
        &format!("Customers.rate=20 zones={}", 1 + seed % 5),
    );
    let service = |design: &Design, random: &mut Stream| {
        let services: Vec<_> = design.parts_of(Kind::Service).collect();
        services[random.index(services.len())]
    };
    for attempt in 0..4 * parts {
        let caller = service(&design, random);
        let edit = match random.index(8) {
            _ if design.parts.len() >= parts => break,
            0 => design.insert(Kind::Cache, Item::Part(caller)),
            1 => design.branch(caller, Kind::Outside),
            2 | 3 => design.branch(caller, Kind::Database),
            _ => design.branch(caller, Kind::Service),
        };
        design = edit.map_or(design, |(design, _)| design);
        let last = design.parts.len() - 1;
        if design.parts[last].kind == Kind::Service {
            design = design
                .rename(last, NAMES[attempt % NAMES.len()])
                .unwrap_or(design);
        }
    }
    assert_eq!(design.parts.len(), parts);
    for _ in 0..shortcuts {
        design = design
            .connect(service(&design, random), random.index(parts))
            .unwrap_or(design);
    }
    for item in design.items() {
        let (name, value) = SETTINGS[random.index(SETTINGS.len())];
        design = design.set(item, name, value).unwrap_or(design);
    }
    design
}

/// How many pairs of connections cross.
pub fn crossings(design: &Design, layout: &Layout) -> usize {
    let side = |line: &[Point], at: Point| {
        (line[1].x - line[0].x) * (at.y - line[0].y) - (line[1].y - line[0].y) * (at.x - line[0].x)
            > 0.0
    };
    let separates = |line: &[Point], other: &[Point]| side(line, other[0]) != side(line, other[1]);
    let segments = |index| layout.connection(index).windows(2);
    let pairs =
        (0..design.connections.len()).flat_map(|index| (0..index).map(move |other| (index, other)));
    pairs
        .filter(|&(index, other)| {
            segments(index).any(|a| segments(other).any(|b| separates(a, b) && separates(b, a)))
        })
        .count()
}

#[test]
fn random_graphs_are_tidy_and_legible() {
    let mut found = Vec::new();
    for seed in faultline_testing::seeds(6, 200) {
        let parts = [7, 12, 30][seed as usize % 3];
        let design = graph(seed, parts, parts / 3);
        let fault = [
            "slow-part A 200",
            "lose-zone a",
            "power-cut all",
            "slow-part Shop 9",
        ][seed as usize % 4];
        let lab = play(&design, &format!("500ms {fault}"), "2s");
        found.extend(check(&design, &lab, &format!("seed {seed}")));
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn no_connections_cross_in_a_tree() {
    for seed in faultline_testing::seeds(4, 100) {
        let design = graph(seed, 30, 0);
        for canvas in [LAPTOP, PHONE] {
            let layout = Layout::new(&design, needed(&design, canvas));
            assert_eq!(crossings(&design, &layout), 0, "seed {seed}, {canvas:?}");
        }
    }
}

#[test]
fn callers_that_share_a_dependency_become_neighbours() {
    let count_crossings = |calls: &str| {
        let mut text = "format = 7\ntitle = \"Test\"\n".to_owned();
        for name in "UGABCXY".chars() {
            let kind = if name == 'U' { "clients" } else { "service" };
            text += &format!("[[part]]\nname = \"{name}\"\nkind = \"{kind}\"\n");
        }
        for call in format!("UG GA GB GC {calls}").split(' ') {
            let (from, to) = call.split_at(1);
            text += &format!("[[connection]]\nfrom = \"{from}\"\nto = \"{to}\"\n");
        }
        let design = Design::parse(&text).unwrap();
        crossings(&design, &Layout::new(&design, LAPTOP))
    };
    assert_eq!(count_crossings("AX BY CX"), 0);
    // Two callers that share two dependencies cannot avoid one crossing.
    assert_eq!(count_crossings("AX AY CX CY"), 1);
}
