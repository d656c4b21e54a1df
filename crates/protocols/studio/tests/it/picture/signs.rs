//! Tests that each sign of a problem or a safeguard appears when the run calls for it, in the
//! picture and in its text alternative.

use faultline_runtime::Lab;
use faultline_studio::Studio;
use faultline_studio::picture::{Layout, charts, needed};
use faultline_studio::status::Status;
use faultline_view::Tone;
use faultline_view::display::{Geometry, Rect, Size};

use super::{CANVAS_SIZES, LAPTOP, PHONE, check, paint, play, variant};

const SLOW: &str = "1s slow-part Recommendations 40";

/// The picture's text on a laptop and on a phone, and its text alternative.
fn picture_texts(lab: &Lab) -> [String; 3] {
    let design = lab.scene::<Studio>().system.design();
    let text_on = |canvas| {
        paint(lab, needed(design, canvas), &[])
            .texts()
            .join(" ")
            .replace("- ", "-")
    };
    [
        text_on(LAPTOP),
        text_on(PHONE),
        lab.view().mechanism.describe().join(" "),
    ]
}

#[test]
fn a_cascade_shows_how_many_workers_wait_and_for_whom() {
    let design = variant("dependencies", "");
    let lab = play(&design, SLOW, "4s");
    let [shop, slow] = ["Shop", "Recommendations"].map(|name| design.find(name).unwrap());
    let held =
        Status::of(lab.scene::<Studio>()).connections[design.connection(shop, slow).unwrap()].held;
    assert!(held > 40, "{held}");
    for text in picture_texts(&lab) {
        for sign in [
            &format!("{held} waiting for Recommendations"),
            "slow",
            "optional",
            "payments",
            "outside",
        ] {
            assert!(text.contains(sign), "{sign}: {text}");
        }
    }
    assert!(
        charts(&lab, None)[0]
            .describe()
            .concat()
            .contains("Recommendations slow")
    );
    assert_eq!(check(&design, &lab, "cascade"), [""; 0]);
}

#[test]
fn a_projected_card_still_names_the_part_that_it_waits_for() {
    let design = variant("dependencies", "");
    let lab = play(&design, SLOW, "3s");
    for scale in [1.3, 1.35, 1.4] {
        let canvas = Size {
            scale,
            ..Size::new(944.0, 402.0)
        };
        assert_eq!(needed(&design, canvas), canvas);
        let list = paint(&lab, canvas, &[]);
        // The name appears once on its own card, and once on Shop's.
        assert_eq!(
            list.texts().concat().matches("Recommendations").count(),
            2,
            "{:?}",
            list.texts()
        );
    }
}

#[test]
fn beside_refusals_failures_are_a_share_of_the_calls_that_were_sent() {
    let design = variant(
        "dependencies",
        "Shop.Recommendations.max_calls=4 Shop.Recommendations.timeout=500ms",
    );
    let [laptop_text, _, described] = picture_texts(&play(&design, SLOW, "3s"));
    for text in [laptop_text, described] {
        assert!(
            text.contains("% refused") && text.contains("% of those sent fail"),
            "{text}"
        );
    }
}

#[test]
fn workers_that_wait_for_other_parts_have_a_count_of_their_own() {
    let design = variant(
        "dependencies",
        "Customers.payments=40 PaymentProvider.service_time=1s",
    );
    let lab = play(&design, SLOW, "3s");
    let status = Status::of(lab.scene::<Studio>());
    let load = &status.parts[design.find("Shop").unwrap()].load;
    let others = load.held
        - status
            .connections
            .iter()
            .map(|flow| flow.held)
            .max()
            .unwrap();
    let list = paint(&lab, Size::new(1_300.0, 500.0), &[]);
    for count in [
        format!("{} working", load.working),
        format!("{others} waiting for others"),
    ] {
        assert!(list.texts().contains(&&*count), "{:?}", list.texts());
    }
    let rings = list.shapes().windows(2).map(|pair| match pair[0].geometry {
        Geometry::Circles { centers, .. }
            if pair[0].fill == Some(Tone::Muted.into()) && pair[1].fill.is_none() =>
        {
            list.points(centers).len()
        }
        _ => 0,
    });
    // The key to the workers has one more ring.
    assert_eq!(rings.sum::<usize>(), others as usize + 1);
}

#[test]
fn a_slow_card_gives_the_faults_factor_from_the_start() {
    for until in ["1100ms", "2s", "4s"] {
        let [laptop_text, ..] = picture_texts(&play(&variant("dependencies", ""), SLOW, until));
        assert!(laptop_text.contains("40 times slower"), "{laptop_text}");
    }
}

#[test]
fn each_sign_appears_only_with_its_cause() {
    #[rustfmt::skip]
    let cases = [
        ("dependencies", "Shop.Recommendations.max_calls=4", SLOW, "refused"),
        ("dependencies", "Shop.Recommendations.max_calls=4 Shop.Recommendations.excess=wait", SLOW, "pool full"),
        ("dependencies", "Shop.Recommendations.breaker=on Shop.Recommendations.timeout=100ms", SLOW, "breaker open"),
        ("dependencies", "Shop.Recommendations.hedge_after=40ms", "", "hedged"),
        ("dependencies", "", "1s lose-zone b", "Zone b is lost"),
        ("dependencies", "Shop.Orders.fan_out=3", "", "3 calls"),
        ("starter", "A.replication=sync", "", "synchronous"),
        ("starter", "A.flush_every=10s", "", "unflushed"),
        ("starter", "", "1s power-cut all", "no power"),
        ("starter", "", "1s crash Shop1", "health checks"),
        ("starter", "A.replica_reads=on A.read_your_writes=on", "", "read-your-writes"),
        ("duplicate-payments", "Checkout.idempotency=on", "", "idempotency keys"),
        ("duplicate-payments", "Customers.LoadBalancer.retry_budget=on", "", "retry budget"),
    ];
    let mut found = Vec::new();
    for (example, settings, faults, sign) in cases {
        let design = variant(example, settings);
        let lab = play(&design, faults, "3s");
        let plain = play(&variant(example, ""), "", "3s");
        let lacking = picture_texts(&lab)
            .into_iter()
            .filter(|text| !text.contains(sign));
        found.extend(lacking.map(|text| format!("no {sign:?} in {text}")));
        found.extend(check(&design, &lab, sign));
        assert!(!picture_texts(&plain).concat().contains(sign), "{sign}");
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

/// The bounding box of each badge on Shop's bars.
fn badges_on_bars(lab: &Lab, canvas: Size) -> Vec<Rect> {
    let design = lab.scene::<Studio>().system.design();
    let size = needed(design, canvas);
    let bars = Layout::new(design, size).machines(design.find("Shop").unwrap());
    let list = paint(lab, size, &[]);
    // A badge is a disc on a larger one in the colour of the paper.
    let discs = list
        .shapes()
        .windows(2)
        .filter(|pair| pair[0].fill == Some(Tone::Paper.into()))
        .filter_map(|pair| match (&pair[0].geometry, &pair[1].geometry) {
            (Geometry::Circles { .. }, Geometry::Circles { centers, radius }) => {
                Some(Rect::around(list.points(*centers)[0], *radius, *radius))
            }
            _ => None,
        });
    discs
        .filter(|disc| bars.iter().any(|bar| bar.overlaps(disc)))
        .collect()
}

#[test]
fn the_badges_of_crashed_instances_never_cover_each_other() {
    for (zones, fault) in [(1, "1s power-cut all"), (3, "1s lose-zone a")] {
        for instances in [3, 6, 10, 20] {
            let settings = format!("Site.zones={zones} Shop.instances={instances}");
            let lab = play(&variant("starter", &settings), fault, "1100ms");
            for canvas in CANVAS_SIZES {
                let badges = badges_on_bars(&lab, canvas);
                let case = (&settings, canvas);
                if instances == 3 {
                    assert_eq!(badges.len(), 3 / zones, "{case:?}");
                }
                assert!(!badges.is_empty(), "{case:?}");
                for (index, badge) in badges.iter().enumerate() {
                    let is_clear = !badges[..index].iter().any(|other| other.overlaps(badge));
                    assert!(is_clear, "{case:?}");
                }
            }
        }
    }
}

#[test]
fn an_autoscaled_service_counts_only_the_instances_that_serve() {
    let design = variant(
        "starter",
        "Shop.instances=2 Shop.autoscale=on Shop.target=5 Shop.max_instances=5 Shop.cooldown=1s Shop.startup=6s",
    );
    for (until, serving, is_starting) in [("6s", 2, true), ("14s", 5, false)] {
        let lab = play(&design, "", until);
        let [laptop_text, ..] = picture_texts(&lab);
        assert!(
            laptop_text.contains(&format!("Shop ×\u{a0}{serving}")),
            "{laptop_text}"
        );
        assert_eq!(
            laptop_text.contains("3 more starting"),
            is_starting,
            "{laptop_text}"
        );
        let charts = charts(&lab, None);
        assert_eq!(
            charts[2].lines()[1].points().last().unwrap().1,
            f64::from(serving)
        );
    }
}
