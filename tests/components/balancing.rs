//! The load balancer's bars: each server's share of the recent requests.

use faultline_view::Tone;
use wasm_bindgen_test::wasm_bindgen_test;

use crate::support::assert_near;
use crate::support::page::Page;

/// A full bar stands for this many fair shares, or for all requests if that is less.
const FAIR_SHARES_PER_FULL_BAR: f32 = 3.0;

/// Returns the percentage that each server's bar shows. Checks that it matches the simulator's, and
/// is written beside the bar and in the text alternative.
async fn shares(page: &Page, pane: usize) -> Vec<f32> {
    let picture = page.cluster(pane).await;
    let heading = picture.label("Share");
    let mut tracks = picture.filled(Tone::Hair).rects();
    // The heading may start to the left of its column, which is the last.
    tracks.retain(|track| track.right() > heading.x);
    let full = 100.0 * (FAIR_SHARES_PER_FULL_BAR / tracks.len() as f32).min(1.0);

    let mut shares = Vec::new();
    for (index, track) in (0..).zip(&tracks) {
        let server = index + 1;
        let tone = Tone::Area(index);
        let bars = picture.filled(tone).rects_beside(track.center());
        let bar = bars.iter().find(|bar| bar.x == track.x);
        let share = bar.map_or(0.0, |bar| full * bar.width / track.width);
        let expected = page.number(pane, &format!("node.{server}.share_percent"));
        assert_near(&format!("server {server}'s bar"), share, expected, 0.01);
        assert!(bar.is_none_or(|bar| picture.shows(tone, bar.center())));
        assert!(picture.shows(Tone::Hair, track.at(0.95, 0.5)));

        // The figures are rounded up or down, so that they add up to 100.
        let is_above_bar = |percent: &f32| {
            let positions = picture.labels(&format!("{percent}%"));
            positions
                .iter()
                .any(|at| at.distance(track.at(0.0, 0.0)) < 40.0)
        };
        let displayed = [share.floor(), share.ceil()].into_iter().find(is_above_bar);
        let displayed = displayed.unwrap_or_else(|| panic!("no figure for a bar of {share}%"));
        picture.assert_says(&format!("gets {displayed}% of the traffic"));
        shares.push(share);
    }
    shares
}

#[wasm_bindgen_test]
async fn round_robin_gives_a_slow_server_its_third_but_least_connections_spares_it() {
    let mut page = Page::step("03-balancing", "least").await;
    page.seek(10_000).await;

    let round_robin = shares(&page, 0).await;
    assert_eq!(round_robin.len(), 3);
    for share in round_robin {
        assert_near("a share under round robin", share, 100.0 / 3.0, 1.0);
    }

    let [first, second, slow] = shares(&page, 1).await[..] else {
        panic!("there should be three bars");
    };
    assert!(slow < first.min(second) / 2.0, "{first}, {second}, {slow}");
}

#[wasm_bindgen_test]
async fn a_crashed_server_loses_its_bar_and_a_new_one_gets_one() {
    let params = [("policy", "round-robin"), ("rate", "30"), ("window", "4s")];
    let mut page = Page::playground("service", &params).await;
    let assert_shares = async |page: &Page, expected: &[f32]| {
        let found = shares(page, 0).await;
        assert_eq!(found.len(), expected.len());
        for (found, expected) in found.into_iter().zip(expected) {
            assert_near("a share", found, *expected, 1.5);
        }
    };
    let third = 100.0 / 3.0;
    page.seek(5_000).await;
    assert_shares(&page, &[third, third, third]).await;

    page.crash("2").await;
    page.seek(17_000).await;
    assert_shares(&page, &[50.0, 0.0, 50.0]).await;
    let picture = page.cluster(0).await;
    picture.assert_says("Server 2 failed its health checks and was removed.");
    assert_eq!(picture.node("2").label, "Node 2, crashed");

    page.press("Add a server", "add").await;
    page.seek(25_000).await;
    assert_shares(&page, &[third, 0.0, third, third]).await;
}
