//! Requests that have no response yet, and which of them are overdue rather than just in flight.

use faultline_runtime::traffic::Calls;
use faultline_sim::{Span, Time};

/// A request counts as unanswered once it has waited longer than this, whatever its timeout.
/// Otherwise a longer timeout would hide failures.
pub const PATIENCE: Span = Span::from_secs(5);

/// The open requests of some clients.
#[derive(Clone, Copy, Debug, Default)]
pub struct Waiting {
    /// How many there are.
    pub count: u64,
    /// How long the oldest has waited.
    pub longest: Span,
}

impl Waiting {
    pub(crate) fn of<'a, T: 'a>(clients: impl Iterator<Item = &'a Calls<T>>, now: Time) -> Self {
        let mut waiting = Self::default();
        for calls in clients {
            waiting.count += calls.open() as u64;
            if let Some((_, sent, _)) = calls.iter().next() {
                waiting.longest = waiting.longest.max(now.since(sent));
            }
        }
        waiting
    }
}

/// The send times of the open requests that have waited longer than [`PATIENCE`].
pub(crate) fn overdue<T>(calls: &Calls<T>, now: Time) -> impl Iterator<Item = Time> {
    let sent = calls.iter().map(|(_, sent, _)| sent);
    sent.take_while(move |sent| now.since(*sent) > PATIENCE)
}
