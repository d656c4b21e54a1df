//! The RPC system's events in sentences.

use super::process::{Line, name};
use super::{Rpc, SentMessage};

/// Describes a log line. Call it before `system` records the line, or a request's first execution
/// would be described as a duplicate.
pub fn line(system: &Rpc, line: &Line) -> String {
    match *line {
        Line::Sent(request, 1, _) => format!("{} sends request {request}.", name(request.client)),
        Line::Sent(request, ..) => format!(
            "{} has had no reply, and retries {request}.",
            name(request.client)
        ),
        Line::Executed(receipt, _) => match system.requests.get(receipt.request) {
            Some(outcome) if outcome.times > 0 => format!(
                "The server executes {} again, which is a duplicate.",
                receipt.request
            ),
            _ => format!("The server executes {}.", receipt.request),
        },
        Line::Deduplicated(request, receipt, _) if receipt.request.client != request.client => {
            format!(
                "The server mistakes {request} for a retry of {}.",
                receipt.request
            )
        }
        Line::Deduplicated(request, ..) => {
            format!("The server recognises {request} and sends a cached reply.")
        }
        Line::Ended(request, Some(receipt)) => format!(
            "{} gets the reply to {}.",
            name(request.client),
            receipt.request
        ),
        Line::Ended(request, None) => format!(
            "{} has had no reply, and gives up on {request}.",
            name(request.client)
        ),
    }
}

pub fn loss(record: &SentMessage) -> String {
    if record.is_reply {
        format!("The reply to {} is lost.", record.request)
    } else {
        format!("Request {} is lost.", record.request)
    }
}
