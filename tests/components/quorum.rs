//! Quorums: which replicas are up, and when reads and writes are available.

use faultline_view::Tone;
use wasm_bindgen_test::wasm_bindgen_test;

use crate::support::assert_near;
use crate::support::page::Page;
use crate::support::picture::{Picture, is_within};

const READ: Tone = Tone::Series(1);
const WORKLOAD: &[(&str, &str)] = &[("scenario", "workload"), ("timeout", "200ms")];

/// The replicas that are marked with a cross, whose buttons must say that they have crashed.
fn crossed(picture: &Picture) -> Vec<&'static str> {
    let badges = picture.filled(Tone::Bad).circles();
    let is_crossed = |name: &&str| {
        let node = picture.node(name);
        let is_crossed = badges.iter().any(|at| is_within(*at, node.bounds));
        assert_eq!(node.label.contains("crashed"), is_crossed, "{node:?}");
        is_crossed
    };
    ["1", "2", "3"].into_iter().filter(is_crossed).collect()
}

/// Fails unless a lane has exactly these stretches of a tone, in seconds.
#[track_caller]
fn assert_lane(picture: &Picture, lane: &str, tone: Tone, expected: &[(f32, f32)]) {
    let axis = picture.time_axis();
    let rects = picture.stroked(tone).rects_beside(picture.label(lane));
    assert_eq!(rects.len(), expected.len(), "{lane} in {tone:?}: {rects:?}");
    for (rect, &(from, to)) in rects.iter().zip(expected) {
        assert_near("its start", axis.seconds_at(rect.x), from, 0.05);
        assert_near("its end", axis.seconds_at(rect.right()), to, 0.05);
    }
}

#[wasm_bindgen_test]
async fn a_quorum_of_two_survives_one_crash_but_not_two() {
    let mut page = Page::playground("quorum", WORKLOAD).await;
    // The outline around the last read's replicas is dashed if they were too few.
    let has_quorum = |picture: &Picture| {
        let mut outlines = picture.stroked(READ).solid().lines();
        outlines.retain(|corners| corners.len() > 20);
        !outlines.is_empty()
    };

    page.seek(2_000).await;
    let healthy = page.cluster(0).await;
    assert!(crossed(&healthy).is_empty() && has_quorum(&healthy));
    healthy.assert_says("Reads are available: the client reaches 3 of the replicas and needs 2.");

    page.crash("2").await;
    page.seek(4_000).await;
    let one_down = page.cluster(0).await;
    assert_eq!(crossed(&one_down), ["2"]);
    assert!(has_quorum(&one_down));
    one_down.assert_says("Reads are available: the client reaches 2 of the replicas and needs 2.");
    assert_eq!(page.count(0, "reads_failed"), 0);

    page.crash("3").await;
    page.seek(6_000).await;
    let two_down = page.cluster(0).await;
    assert_eq!(crossed(&two_down), ["2", "3"]);
    assert!(!has_quorum(&two_down));
    assert!(!two_down.stroked(READ).dashed().lines().is_empty());
    two_down
        .assert_says("Reads are unavailable: the client reaches 1 of the replicas and needs 2.");
    assert!(page.count(0, "reads_failed") > 0);
}

#[wasm_bindgen_test]
async fn the_lanes_show_an_outage_for_as_long_as_too_few_replicas_are_up() {
    let mut page = Page::playground("quorum", WORKLOAD).await;
    page.seek(2_000).await;
    page.crash("2").await;
    page.seek(4_000).await;
    page.crash("3").await;
    page.seek(7_000).await;
    page.restart("2").await;
    page.seek(10_000).await;

    let picture = page.results(0).await;
    let end = page.end() as f32 / 1e3;
    for lane in ["Reads", "Writes"] {
        assert_lane(&picture, lane, Tone::Ok, &[(0.0, 4.0), (7.0, end)]);
        assert_lane(&picture, lane, Tone::Bad, &[(4.0, 7.0)]);
    }
    let [failed, ok] =
        ["reads_failed", "reads_ok"].map(|name| page.at(page.end(), |page| page.count(0, name)));
    picture.assert_says(&format!("{failed} of {} reads failed", failed + ok));

    // One replica is enough for a read, but a write still needs two.
    page.set("r", "1").await;
    let picture = page.results(0).await;
    assert_lane(&picture, "Reads", Tone::Ok, &[(0.0, end)]);
    assert_lane(&picture, "Reads", Tone::Bad, &[]);
    assert_lane(&picture, "Writes", Tone::Bad, &[(4.0, 7.0)]);
}
