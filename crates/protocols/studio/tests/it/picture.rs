//! The stage is tidy and legible for any design, and shows what the run measures.

mod graphs;
mod replication;
mod sheet;
mod signs;
mod tags;

use faultline_runtime::{Lab, testing::seek};
use faultline_sim::{Purpose, Stream};
use faultline_studio::INFO;
use faultline_studio::design::{Design, EXAMPLES, Item, Kind, example};
use faultline_studio::picture::{Layout, Trend, charts, needed, part_mark};
use faultline_view::display::{
    Bounds, Dash, DisplayList, Geometry, Rect, Size, Stroke, TargetKind,
};
use faultline_view::mechanism::{self, Focus};
use faultline_view::picture::Stage;
use faultline_view::{Tone, legibility};

const LAPTOP: Size = Size::new(960.0, 380.0);
const PHONE: Size = Size::new(358.0, 330.0);
/// The canvas sizes to test: a laptop, a phone, a taller phone, a pane of Compare, an embedded
/// figure and a projector.
const CANVAS_SIZES: [Size; 6] = [
    LAPTOP,
    PHONE,
    Size::new(358.0, 400.0),
    Size::new(470.0, 380.0),
    Size::new(700.0, 280.0),
    Size {
        scale: 1.5,
        ..Size::new(1_800.0, 700.0)
    },
];

/// An example with settings such as "A.replicas=2 Shop.workers=1".
pub fn variant(name: &str, settings: &str) -> Design {
    let settings: Vec<_> = settings
        .split(' ')
        .filter_map(|setting| setting.split_once('='))
        .collect();
    example(name)
        .unwrap()
        .design()
        .with_parameters(&settings)
        .unwrap()
}

/// A run with commands such as "2s crash A1; 5s heal".
pub fn play(design: &Design, commands: &str, until: &str) -> Lab {
    let mut lab = (INFO.start)(
        &INFO
            .values(&[("design", design.to_toml().as_str())])
            .unwrap(),
        1,
    );
    for (at, text) in commands
        .split("; ")
        .filter_map(|command| command.split_once(' '))
    {
        lab.insert(at.parse().unwrap(), text).unwrap();
    }
    seek(&mut lab, until);
    lab
}

fn paint(lab: &Lab, size: Size, marks: &[String]) -> DisplayList {
    let mut list = DisplayList::new();
    let focus = Focus {
        marks: marks.to_vec(),
        ..Focus::default()
    };
    mechanism::paint(&lab.view(), size, &focus, &mut list);
    list
}

fn has_text(list: &DisplayList, needle: &str) -> bool {
    list.texts().into_iter().any(|text| text.contains(needle))
}

/// An example after up to 30 random edits.
pub fn edited(seed: u64) -> Design {
    const NAMES: [&str; 5] = [
        "Order history and returns",
        "注文履歴サービス",
        "Рекомендации",
        "WWWWWWWWWWWWWWWWWWWW",
        "x",
    ];
    let random = &mut Stream::derive(seed, Purpose::Chaos, 0);
    let mut design = EXAMPLES[random.index(EXAMPLES.len())].design();
    for _ in 0..=random.index(30) {
        let part = random.index(design.parts.len());
        let kind = Kind::ALL[random.index(Kind::ALL.len())];
        let edit = match random.index(8) {
            0 | 1 => design.add(kind).map(|(design, _)| design),
            2 | 3 => design
                .insert(
                    kind,
                    Item::Connection(random.index(design.connections.len())),
                )
                .map(|(design, _)| design),
            4 => design.connect(part, random.index(design.parts.len())),
            5 => design.rename(part, NAMES[random.index(NAMES.len())]),
            6 => design.set(
                Item::Part(part),
                "instances",
                &(1 + random.index(20)).to_string(),
            ),
            _ => design.set(Item::Part(part), "replicas", &random.index(6).to_string()),
        };
        design = edit.unwrap_or(design);
    }
    design
}

fn layout_problems(design: &Design, size: Size) -> Vec<String> {
    let layout = Layout::new(design, size);
    let mut found = Vec::new();
    let mut expect = |holds: bool, item: Item, problem: &str| {
        found.extend((!holds).then(|| format!("{} {problem}", design.label(item))));
    };
    let cards: Vec<Rect> = (0..design.parts.len())
        .map(|part| layout.part(part))
        .collect();
    for (part, card) in cards.iter().enumerate() {
        expect(
            Rect::new(0.0, 0.0, size.width, size.height).contains(card),
            Item::Part(part),
            "leaves the canvas",
        );
        expect(
            !cards[..part].iter().any(|other| other.overlaps(card)),
            Item::Part(part),
            "overlaps a part",
        );
    }
    for (index, connection) in design.connections.iter().enumerate() {
        let item = Item::Connection(index);
        let plus = layout.plus(index);
        let radius = layout.plus_radius();
        for (part, card) in cards.iter().enumerate() {
            let crosses = layout
                .connection(index)
                .windows(2)
                .any(|ends| card.inset(0.5, 0.5).is_crossed_by((ends[0], ends[1])));
            expect(
                part == connection.from || !crosses,
                item,
                "passes through a part",
            );
            expect(
                Bounds::Rect(*card).distance(plus) >= radius * 0.85,
                item,
                "has its + on a part",
            );
        }
        expect(
            (0..index).all(|other| layout.plus(other).distance(plus) >= 2.0 * radius),
            item,
            "has its + on another",
        );
    }
    found
}

fn check(design: &Design, lab: &Lab, case: &str) -> Vec<String> {
    let mut found = Vec::new();
    for canvas in CANVAS_SIZES {
        let size = needed(design, canvas);
        let list = paint(lab, size, &[]);
        let faults = [
            layout_problems(design, size),
            layout_problems(design, canvas),
            legibility::faults(&list, size),
        ];
        found.extend(
            faults
                .concat()
                .iter()
                .map(|fault| format!("{case}, {}x{}: {fault}", canvas.width, canvas.height)),
        );
        for name in design.machine_names() {
            assert!(
                list.find(TargetKind::Node, &name).is_some(),
                "{case}: {name} is no target"
            );
        }
    }
    found
}

#[test]
fn the_examples_are_legible_through_a_failover() {
    let mut found = Vec::new();
    for example in EXAMPLES {
        let design = example.design();
        assert_eq!(needed(&design, LAPTOP), LAPTOP, "{}", example.name);
        let database = &design.parts[design.parts_of(Kind::Database).next().unwrap()];
        let crash = format!("2090ms crash {}", database.machine_name(0));
        let mut lab = play(&design, &crash, "0s");
        for at in ["0s", "2s", "4s", "7s", "14s"] {
            seek(&mut lab, at);
            found.extend(check(&design, &lab, &format!("{} at {at}", example.name)));
            for size in CANVAS_SIZES {
                let mut list = DisplayList::new();
                Stage::new([(&lab.view(), size)], &[]).paint([&mut list]);
                found.extend(legibility::faults(&list, size).iter().map(|fault| {
                    format!("results of {} at {at}, {size:?}: {fault}", example.name)
                }));
            }
        }
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn edited_designs_are_tidy_and_legible() {
    let mut found = Vec::new();
    for seed in faultline_testing::seeds(30, 400) {
        let design = edited(seed);
        let names = design.machine_names();
        let fault = ["crash", "pause", "partition"][seed as usize % 3];
        let lab = play(
            &design,
            &format!("500ms {fault} {}", names[seed as usize % names.len()]),
            "2s",
        );
        found.extend(check(&design, &lab, &format!("seed {seed}")));
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn the_shop_fits_a_phone_from_top_to_bottom() {
    let design = variant("shop", "");
    let layout = Layout::new(&design, PHONE);
    assert_eq!(needed(&design, PHONE), PHONE);
    assert_eq!(needed(&design, Size::new(358.0, 200.0)).width, 358.0);
    assert!(layout.is_vertical() && !Layout::new(&design, LAPTOP).is_vertical());
    assert!((0..design.parts.len()).all(|part| layout.part(part).height >= 30.0));
    for connection in 0..design.connections.len() {
        assert_eq!(
            layout
                .nearest_connection(layout.plus(connection))
                .unwrap()
                .0,
            connection
        );
    }
}

#[test]
fn an_insertion_keeps_the_other_parts_in_order() {
    let before = variant("shop", "");
    let is_above = |design: &Design| {
        let layout = Layout::new(design, LAPTOP);
        let y = |name| layout.part(design.find(name).unwrap()).y;
        [y("Cache") < y("Shop"), y("A") < y("B")]
    };
    for item in before.items() {
        for kind in before.offers(item) {
            assert_eq!(
                is_above(&before.insert(kind, item).unwrap().0),
                [true; 2],
                "{kind:?} at {item:?}"
            );
        }
    }
}

#[test]
fn a_failover_is_plain_to_see() {
    let design = variant("shop", "A.replicate_every=1s");
    let layout = Layout::new(&design, LAPTOP);
    let [router, a] = ["Shard router", "A"].map(|name| design.find(name).unwrap());
    let to_a = design.connection(router, a).unwrap();
    let stroke = |list: &DisplayList, connection| -> Stroke {
        let is_connection = |geometry| matches!(geometry, Geometry::Polyline { points, .. } if list.points(points) == layout.connection(connection));
        list.shapes()
            .iter()
            .find(|shape| is_connection(shape.geometry))
            .unwrap()
            .stroke
            .unwrap()
    };
    let is_highlighted = |list: &DisplayList, part| {
        let mut halos = list
            .shapes()
            .iter()
            .filter(|shape| shape.fill == Some(Tone::Mark.into()));
        halos.any(|shape| matches!(shape.geometry, Geometry::Rect { rect, .. } if rect.contains(&layout.part(part))))
    };
    let mut lab = play(&design, "2700ms crash A1", "500ms");
    assert!(!has_text(&paint(&lab, LAPTOP, &[]), "0 req/s"));
    seek(&mut lab, "2500ms");
    let healthy = paint(&lab, LAPTOP, &[]);
    assert!(
        stroke(&healthy, 0).width > stroke(&healthy, to_a).width && !is_highlighted(&healthy, a)
    );

    seek(&mut lab, "3s");
    let outage = paint(&lab, LAPTOP, &[]);
    assert!(
        has_text(&outage, "crashed")
            && has_text(&outage, "no primary")
            && is_highlighted(&outage, a)
    );
    assert_eq!(stroke(&outage, to_a).dash, Dash::Dashed);

    seek(&mut lab, "8s");
    let after = paint(&lab, LAPTOP, &[part_mark(&design, router)]);
    let lost = faultline_runtime::testing::number(&lab, "lost_writes");
    assert!(
        has_text(&after, "new primary")
            && has_text(&after, &format!("{lost} writes were not copied"))
    );
    assert!(
        stroke(&after, to_a).dash == Dash::Solid
            && is_highlighted(&after, router)
            && !is_highlighted(&after, a)
    );
}

#[test]
fn the_previous_design_stays_on_the_charts() {
    let run = |settings| play(&variant("starter", settings), "2700ms crash A1", "7s");
    let (before, after) = (run("A.replicate_every=1s"), run("A.replication=sync"));
    assert_eq!(charts(&after, None).len(), 2);
    let charts = charts(&after, Some(&Trend::of(&before)));
    let ends: Vec<_> = charts[2]
        .lines()
        .iter()
        .map(|line| (line.label(), line.points().last().unwrap().1))
        .collect();
    let lost = faultline_runtime::testing::number(&before, "lost_writes");
    assert_eq!(ends, [("Lost", 0.0), ("Lost before", lost)]);
}

#[test]
fn the_previous_result_is_on_top_and_is_not_labelled_far_from_its_end() {
    let run = |until| play(&variant("starter", ""), "", until);
    for (until, label, length) in [("9s", "p99 before", 7), ("3s", "", 3)] {
        let charts = charts(&run("7s"), Some(&Trend::of(&run(until))));
        let top = charts[1].lines().last().unwrap();
        assert_eq!((top.label(), top.points().len()), (label, length));
    }
}

#[test]
fn reads_and_writes_are_labelled_where_their_routes_diverge() {
    let list = paint(&play(&variant("flash-sale", ""), "", "2s"), LAPTOP, &[]);
    assert_eq!(
        [has_text(&list, "reads"), has_text(&list, "writes")],
        [true; 2]
    );
}

#[test]
fn rejection_has_one_name_at_every_size() {
    let design = variant("starter", "Customers.rate=900");
    let lab = play(&design, "", "3s");
    for canvas in CANVAS_SIZES {
        let list = paint(&lab, needed(&design, canvas), &[]);
        assert!(
            has_text(&list, "reject") && !has_text(&list, "shed"),
            "{canvas:?}"
        );
    }
}

#[test]
fn failures_that_retries_hide_are_called_attempts() {
    let lab = play(
        &variant("duplicate-payments", "Customers.LoadBalancer.loss=10"),
        "",
        "4s",
    );
    for size in [LAPTOP, PHONE] {
        let list = paint(&lab, size, &[]);
        assert!(
            has_text(&list, "% of") && !has_text(&list, "% fail"),
            "{:?}",
            list.texts()
        );
    }
}

#[test]
fn a_machine_is_marked_as_down_from_its_own_crash() {
    let lab = play(
        &variant("starter", ""),
        "1s crash A1; 2s crash A2; 4s restart A1; 5s restart A2",
        "6s",
    );
    let description = charts(&lab, None)[0].describe().join(" ");
    let after = description.split_once("A2 down").unwrap().1;
    assert_eq!(
        after.chars().find(char::is_ascii_digit),
        Some('2'),
        "{description}"
    );
}

#[test]
fn both_replicas_are_linked_to_the_primary() {
    let design = variant("starter", "A.replicas=2");
    let card = Layout::new(&design, LAPTOP).part(design.find("A").unwrap());
    let list = paint(&play(&design, "", "2s"), LAPTOP, &[]);
    let starts: Vec<_> = list
        .shapes()
        .iter()
        .filter(|shape| {
            shape
                .stroke
                .is_some_and(|stroke| stroke.paint.tone == Tone::Series(0))
        })
        .filter_map(|shape| match shape.geometry {
            Geometry::Polyline { points, .. } => Some(list.points(points)[0]),
            _ => None,
        })
        .filter(|start| start.x > card.x)
        .collect();
    assert_eq!(starts, [starts[0]; 2]);
}

#[test]
fn only_a_hit_rate_has_a_green_bar() {
    let has_green_bar = |name| {
        let list = paint(&play(&variant(name, ""), "", "2s"), LAPTOP, &[]);
        list.shapes().iter().any(|shape| {
            matches!(shape.geometry, Geometry::Rect { .. }) && shape.fill == Some(Tone::Ok.into())
        })
    };
    assert_eq!(["shop", "starter"].map(has_green_bar), [true, false]);
}

#[test]
fn a_sudden_queue_replaces_the_last_seconds_utilisation() {
    let design = variant("starter", "");
    for (until, is_swamped) in [("1900ms", false), ("2800ms", true)] {
        let list = paint(&play(&design, "2s slow A1 100", until), LAPTOP, &[]);
        assert_eq!(has_text(&list, "waiting"), is_swamped, "{:?}", list.texts());
    }
}

#[test]
fn a_new_primary_is_not_given_the_figures_of_the_outage() {
    let design = variant("starter", "A.replicas=2 A.replication=sync");
    let mut lab = play(&design, "1200ms crash A1", "3900ms");
    let list = paint(&lab, LAPTOP, &[]);
    assert!(
        has_text(&list, "new primary") && has_text(&list, "resuming"),
        "{:?}",
        list.texts()
    );
    // Only the clients' connection still reports failures.
    let failures = list
        .texts()
        .into_iter()
        .filter(|text| text.contains("fail"));
    assert_eq!(failures.count(), 1);
    seek(&mut lab, "5s");
    assert!(!has_text(&paint(&lab, LAPTOP, &[]), "resuming"));
}

#[test]
fn a_replica_that_stalls_shows_the_age_of_the_write_that_it_lacks() {
    let design = variant("starter", "A.replicas=2 A.replication=sync");
    let lab = play(&design, "2s cut A1>A2", "2600ms");
    let lag = faultline_runtime::testing::number(&lab, "part.A.lag_ms");
    let list = paint(&lab, LAPTOP, &[]);
    let rounded_lag = (lag / 10.0).round() * 10.0;
    assert!(
        lag > 100.0 && has_text(&list, &format!("{rounded_lag} ms")),
        "{lag} {:?}",
        list.texts()
    );
}

#[test]
fn no_share_is_called_rejected_when_the_rest_time_out() {
    for (queue, figure) in [(200, "overloaded"), (10, "% rejected")] {
        let set = format!("Users.rate=200 Shop.service_time=40ms Shop.queue={queue}");
        let list = paint(
            &crate::parts::play("Users>Shop", &set, "", "6s"),
            LAPTOP,
            &[],
        );
        assert!(has_text(&list, figure), "{:?}", list.texts());
    }
}

#[test]
fn least_connections_keeps_its_name_at_every_size() {
    let design = variant("starter", "LoadBalancer.policy=least-connections");
    let lab = play(&design, "", "1s");
    for canvas in CANVAS_SIZES {
        let list = paint(&lab, needed(&design, canvas), &[]);
        assert!(
            has_text(&list, "least conn"),
            "{canvas:?} {:?}",
            list.texts()
        );
    }
}
