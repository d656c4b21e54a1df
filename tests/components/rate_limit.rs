//! The rate limiter's traces: each client's 200s and 429s on a time axis.

use faultline_view::Tone;
use wasm_bindgen_test::wasm_bindgen_test;

use crate::support::browser::text;
use crate::support::page::Page;
use crate::support::picture::Picture;

const PASSED: Tone = Tone::Series(0);

/// When a client's responses are drawn, in seconds.
struct Trace {
    passed: Vec<f32>,
    rejected: Vec<f32>,
}

/// Reads the good user's and the greedy user's traces from the picture, and checks that the text
/// alternative gives the same counts.
fn traces(picture: &Picture, window_text: &str) -> [Trace; 2] {
    let axis = picture.time_axis();
    let row = |status: &str, tone: Tone, client: usize| -> Vec<f32> {
        let label = picture.labels(status)[client];
        let mut badges = picture.filled(tone).circles();
        badges.retain(|at| at.x > label.x && (at.y - label.y).abs() < 1.0);
        badges.iter().map(|at| axis.seconds_at(at.x)).collect()
    };
    [(0, "Good user"), (1, "Greedy user")].map(|(client, name)| {
        let passed = row("passed", PASSED, client);
        let rejected = row("rejected", Tone::Bad, client);
        picture.assert_says(&format!(
            "{name}: in the last {window_text}, {} passed and {} got a 429.",
            passed.len(),
            rejected.len()
        ));
        Trace { passed, rejected }
    })
}

/// Counts a client's requests that are drawn as passed and as rejected in the second starting at
/// `from`, and checks the counts against the simulator's.
fn counts_in_second(page: &mut Page, client: &str, trace: &Trace, from: u64) -> [usize; 2] {
    let to = from + 1_000;
    let rows = [("allowed", &trace.passed), ("rejected", &trace.rejected)];
    rows.map(|(outcome, times)| {
        let name = format!("client.{client}.{outcome}");
        let [before, after] = [from, to].map(|at| page.at(at, |page| page.count(0, &name)));
        let is_within = |at: &&f32| (from..to).contains(&((**at * 1e3) as u64));
        let count = times.iter().filter(is_within).count();
        assert_eq!(count, after - before, "{name} from {from} ms: {times:?}");
        count
    })
}

#[wasm_bindgen_test]
async fn a_token_bucket_holds_back_the_greedy_user_and_a_shared_one_the_good_user_too() {
    let mut page = Page::playground("rate-limit", &[]).await;
    page.seek(10_050).await;
    let [good, greedy] = traces(&page.cluster(0).await, "2.1 s");
    // Of ten requests a second, an empty bucket passes five, which is its refill rate.
    assert_eq!(counts_in_second(&mut page, "bad", &greedy, 9_050), [5, 5]);
    assert_eq!(counts_in_second(&mut page, "good", &good, 9_050), [1, 0]);
    assert!(good.rejected.is_empty());

    page.set("key", "address").await;
    let [good, greedy] = traces(&page.cluster(0).await, "2.1 s");
    let [greedy_passed, _] = counts_in_second(&mut page, "bad", &greedy, 9_050);
    let [good_passed, _] = counts_in_second(&mut page, "good", &good, 9_050);
    // The two users share those five requests, give or take a token being refilled at either end.
    assert!((4..=6).contains(&(greedy_passed + good_passed)));
    assert!(!good.rejected.is_empty());
}

#[wasm_bindgen_test]
async fn going_over_the_limit_reveals_a_trace_in_which_each_window_fills_up() {
    let mut page = Page::step("04-rate-limiting", "users").await;
    assert_eq!(page.cluster(0).await.labels("rejected"), []);

    page.take_step("Go over the limit").await;
    assert_eq!(text("#go"), "Try to beat the limit");
    // A fixed window's axis reaches further ahead, to its next boundary.
    let [_, greedy] = traces(&page.cluster(0).await, "2.0 s");
    assert_eq!(counts_in_second(&mut page, "bad", &greedy, 1_050), [5, 5]);
    // A fixed window passes the first five of each second, and nothing after them.
    let within_window = |times: &[f32]| times.iter().map(|at| at.fract()).collect::<Vec<_>>();
    let passed = within_window(&greedy.passed);
    let rejected = within_window(&greedy.rejected);
    assert!(passed.iter().all(|at| *at < 0.5), "{passed:?}");
    assert!(rejected.iter().all(|at| *at > 0.5), "{rejected:?}");

    // A token bucket spreads the same five over the second.
    let [_, greedy] = traces(&page.cluster(1).await, "2.1 s");
    assert!(within_window(&greedy.passed).iter().any(|at| *at > 0.5));
}
