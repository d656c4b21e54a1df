//! The site that `trunk build --public-url /faultline/` makes; only `--full` runs this.

use anyhow::{Result, ensure};
use faultline_e2e::{Visit, visit};

use super::code::{HASH, paste, run_by_keys};
use super::support::lesson;

/// Jenkins's one-at-a-time hash. The site has no recording of it, so the engine must run it.
const PROGRAM: &str = "def hash(key):
    h = 0
    for char in key:
        h = (h + ord(char)) * 1025 % 2**32
        h ^= h >> 6
    h = h * 9 % 2**32
    h ^= h >> 11
    return h * 32769 % 2**32
";

#[tokio::test]
async fn the_hash_lesson_is_solved_under_a_sub_path() -> Result<()> {
    let hosted = Visit {
        base: "/faultline/",
        size: (1366, 680),
        reduced_motion: true,
        ..Visit::default()
    };
    visit("trunk", hosted, async |page| {
        lesson::open(page, &format!("{HASH}?step=ring")).await?;
        let script =
            "return document.querySelector('[http-equiv=Content-Security-Policy]').content;";
        let policy = page.run(script).await?.to_string();
        ensure!(!policy.contains("nonce"), "a fixed nonce in {policy}");

        paste(page, PROGRAM).await?;
        run_by_keys(page).await?;
        page.wait_for(".workspace:has(#standing.solved)").await?;
        Ok(())
    })
    .await
}
