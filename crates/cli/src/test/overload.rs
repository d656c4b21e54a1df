//! Not blaming a program for a machine that could not keep up with it.

use faultline_nodes::{Mistake, MistakeKind, Outcome};
use faultline_sim::Span;

use super::StatusLine;

const NOTICEABLE: Span = Span::from_secs(1);
const SERIOUS: Span = Span::from_secs(3);

/// The anomalies that slowness alone can cause, by timeouts or by unfinished replication.
const MAY_BE_SLOWNESS: [&str; 3] = ["Unavailable", "Missing value", "Wrong total"];

/// Warns of the time that was lost, or withholds a verdict that it may explain.
pub fn allow_for(lost: Span, outcome: &mut Outcome, status: &StatusLine) {
    let behind = format!("fell {:.0} s behind", lost.as_secs_f64());
    let finding = outcome.results.finding.as_ref();
    let is_doubtful = finding.is_some_and(|one| MAY_BE_SLOWNESS.contains(&one.name.as_str()));
    if lost >= SERIOUS && is_doubtful && outcome.mistake.is_none() {
        let cause = format!("This machine {behind}, which may be why the test failed.");
        let advice = "Close other programs, send fewer messages, or lower --rate or --node-count.";
        let mut mistake = Mistake::new(MistakeKind::Limit, cause, advice);
        mistake.at = outcome.end;
        outcome.mistake = Some(mistake.quoting(&outcome.results.reason));
    } else if lost >= NOTICEABLE {
        status.print(&format!(
            "warning: this machine {behind}, so the latencies and message counts are unreliable"
        ));
    }
}
