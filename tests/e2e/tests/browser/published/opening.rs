//! The lesson opened cold: there is something to see within a second.

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::{Visit, visit};
use serde_json::json;

use crate::browser::support::lesson::{self, SHARDING};
use crate::browser::support::{layout, pixels};

/// The median of so many loads counts. xtask runs this test alone, so that others do not slow it.
const TRIES: usize = 5;

#[tokio::test]
async fn the_lesson_is_drawn_within_a_second() -> Result<()> {
    visit("opening", Visit::default(), async |page| {
        page.devtools("Network.setCacheDisabled", json!({ "cacheDisabled": true }))
            .await?;
        let watch = format!(
            "(() => {{
                {}
                const look = () => {{
                    const all = [...document.querySelectorAll('#stages canvas')]
                        .filter((canvas) => canvas.checkVisibility());
                    if (all.length && all.every(painted)) window.drawnAfterMs = performance.now();
                    else requestAnimationFrame(look);
                }};
                requestAnimationFrame(look);
            }})();",
            pixels::SCRIPT
        );
        page.before_load(&watch).await?;
        let mut times_ms = Vec::new();
        for _ in 0..TRIES {
            lesson::open(page, SHARDING).await?;
            let time = page
                .client
                .execute_async(
                    "const done = arguments[0];
                    const look = () => window.drawnAfterMs ? done(drawnAfterMs) : setTimeout(look, 10);
                    look();",
                    Vec::new(),
                )
                .await?;
            times_ms.push(time.as_f64().context("no time")?.round());
        }
        times_ms.sort_by(f64::total_cmp);
        eprintln!("drawn after {times_ms:?} ms");
        ensure!(
            times_ms[TRIES / 2] <= 1000.0,
            "drawn after {times_ms:?} ms"
        );
        layout::assert_sound(page, ".lesson", false, "opened").await?;
        page.assert_accessible().await
    })
    .await
}
