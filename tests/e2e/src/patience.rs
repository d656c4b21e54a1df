//! Timeouts for tests. A wait ends as soon as its condition holds, so the limit costs a passing
//! test nothing, and is long enough for a machine that is busy with other work.

use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use anyhow::{Error, Result};
use tokio::time::{Instant, sleep};

/// The longest wait.
pub const TIMEOUT: Duration = Duration::from_secs(180);
/// The longest wait once any wait has timed out. The test run has failed by then, and should end
/// soon.
const TIMEOUT_AFTER_FAILURE: Duration = Duration::from_secs(20);
const POLL_EVERY: Duration = Duration::from_millis(30);

/// The driver's error messages for a test's own malformed selector or script.
const PERMANENT_ERRORS: [&str; 3] = [
    "invalid selector",
    "not a valid selector",
    "Unexpected token",
];

static HAS_TIMED_OUT: AtomicBool = AtomicBool::new(false);

/// The end of one wait.
pub(crate) struct Deadline(Instant);

impl Deadline {
    pub(crate) fn start() -> Self {
        Self(Instant::now())
    }

    /// Whether a wait may go on after a check has failed; if not, it ends with that failure.
    ///
    /// While a page is being replaced, the driver fails in many ways that differ between its
    /// versions, and a script may find half a document. So only a permanent failure ends a wait
    /// early.
    pub(crate) fn allow_retry(&self, failure: Error) -> Result<()> {
        let text = format!("{failure:#}");
        let is_permanent = PERMANENT_ERRORS.iter().any(|phrase| text.contains(phrase));
        if is_permanent || crate::visit::lost_its_browser(&failure) || self.has_passed() {
            Err(failure)
        } else {
            Ok(())
        }
    }

    fn has_passed(&self) -> bool {
        let limit = if HAS_TIMED_OUT.load(Ordering::Relaxed) {
            TIMEOUT_AFTER_FAILURE
        } else {
            TIMEOUT
        };
        let has_passed = self.0.elapsed() > limit;
        HAS_TIMED_OUT.fetch_or(has_passed, Ordering::Relaxed);
        has_passed
    }
}

/// Repeats a check until it passes, or returns its last error on timeout. A timeout shortens all
/// later waits, so do not use this for a check that a test expects to fail.
pub async fn eventually<T>(mut check: impl AsyncFnMut() -> Result<T>) -> Result<T> {
    let deadline = Deadline::start();
    loop {
        match check().await {
            Ok(found) => return Ok(found),
            Err(failure) => deadline.allow_retry(failure)?,
        }
        sleep(POLL_EVERY).await;
    }
}

#[cfg(test)]
mod tests {
    use anyhow::{bail, ensure};

    use super::*;

    #[tokio::test]
    async fn a_check_is_repeated_until_it_passes_but_not_without_a_browser() {
        let mut tries = 0;
        let third = eventually(async || {
            tries += 1;
            ensure!(tries == 3, "not yet");
            Ok(tries)
        });
        assert_eq!(third.await.unwrap(), 3);
        let lost = eventually::<()>(async || {
            tries += 1;
            bail!("invalid session id")
        });
        assert!(lost.await.is_err());
        assert_eq!(tries, 4);
    }
}
