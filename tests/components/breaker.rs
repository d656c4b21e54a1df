//! The circuit breaker: its state machine, and the requests that it spares the server.

use faultline_systems::MetricValue;
use faultline_view::Tone;
use wasm_bindgen_test::wasm_bindgen_test;

use crate::support::assert_near;
use crate::support::page::Page;
use crate::support::picture::{Picture, is_within};

const STATES: [&str; 3] = ["Closed", "Open", "Half-open"];
const RESET_TIMEOUT_MS: u64 = 5_000;

/// Goes to the first moment at which the simulator's breaker is in a state, and checks that the box
/// of that state is lit, and no other.
async fn seek_to_state(page: &mut Page, state: &str) -> Picture {
    let expected = MetricValue::Text(state.to_lowercase().into());
    let mut moments = (page.now()..page.now() + 20_000).step_by(50).skip(1);
    let moment = moments.find(|at| page.at(*at, |page| page.metric(0, "state") == expected));
    page.seek(moment.unwrap_or_else(|| panic!("the breaker is never {state}")))
        .await;

    let picture = page.cluster(0).await;
    let [highlight] = picture.filled(Tone::Mark).rects()[..] else {
        panic!("exactly one state should be lit");
    };
    assert!(picture.shows(Tone::Mark, highlight.at(0.1, 0.2)));
    let is_highlighted = |name: &&str| {
        picture
            .labels(name)
            .iter()
            .any(|at| is_within(*at, highlight))
    };
    assert_eq!(
        Vec::from_iter(STATES.into_iter().filter(is_highlighted)),
        [state]
    );
    picture
}

/// Fails unless this count of failures is shown as text, as that many crosses, and in the text
/// alternative.
#[track_caller]
fn assert_failures(picture: &Picture, count: usize) {
    let label = picture.label(&format!("{count} failures in a row"));
    let mut crosses = picture.filled(Tone::Bad).circles();
    crosses.retain(|at| (at.y - label.y).abs() < 1.0);
    assert_eq!(crosses.len(), count);
    picture.assert_says(&format!("Its count of failures in a row is {count};"));
}

#[wasm_bindgen_test]
async fn the_lit_state_follows_the_breaker_through_an_outage() {
    let mut page = Page::playground("breaker", &[("latency", "200ms")]).await;
    page.seek(1_500).await;
    let closed = seek_to_state(&mut page, "Closed").await;
    closed.assert_says("The breaker is closed, so requests pass.");
    assert_failures(&closed, 0);

    page.press("Fail the server", "fail").await;
    let open = seek_to_state(&mut page, "Open").await;
    open.assert_says("Failures reached the threshold, so the breaker opened.");
    assert_failures(&open, 3);

    page.seek(page.now() + RESET_TIMEOUT_MS / 2).await;
    let dials = page.cluster(0).await.filled(Tone::Ink).sectors();
    assert_eq!(dials.len(), 1);
    assert_near("the countdown", dials[0].turns, 0.5, 0.02);

    let probing = seek_to_state(&mut page, "Half-open").await;
    probing.assert_says("The breaker is half-open: a probe tests the server.");
    let reopened = seek_to_state(&mut page, "Open").await;
    reopened.assert_says("The probe failed, so the breaker opened again.");

    page.press("Recover", "recover").await;
    seek_to_state(&mut page, "Half-open").await;
    let recovered = seek_to_state(&mut page, "Closed").await;
    recovered.assert_says("The probe succeeded, so the breaker closed again.");
    assert_failures(&recovered, 0);
}

/// Fails unless the lane of an outcome is labelled with a count, and has as many marks.
#[track_caller]
fn assert_marks(picture: &Picture, outcome: &str, tone: Tone, count: usize) {
    let lane = picture.label(&format!("{count} {outcome}"));
    let axis = picture.time_axis();
    let mut marks = picture.filled(tone).rects_beside(lane);
    // The outage is shaded across all lanes, and is far wider than a mark.
    marks.retain(|mark| axis.seconds_at(mark.right()) - axis.seconds_at(mark.x) < 1.0);
    assert_eq!(marks.len(), count, "the marks beside {outcome:?}");
}

#[wasm_bindgen_test]
async fn each_request_has_a_mark_and_fewer_fail_behind_a_breaker() {
    let page = Page::step("10-breaker", "bargain").await;
    // The outage lasts for ten requests. A breaker sends three to reach its threshold, and a probe.
    for (pane, failed) in [(0, 10), (1, 4)] {
        let picture = page.results(pane).await;
        assert_marks(
            &picture,
            "succeeded",
            Tone::Series(0),
            page.count(pane, "ok"),
        );
        assert_marks(&picture, "failed", Tone::Bad, failed);
        picture.assert_says(&format!("{failed} failed after sending"));
    }
    let spared = page.count(1, "spared");
    assert_eq!(spared, page.count(1, "failed") - 4);
    assert_marks(&page.results(1).await, "rejected", Tone::Muted, spared);
}
