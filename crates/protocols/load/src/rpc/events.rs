//! What happens to each request, in sentences.

use super::process::{Line, name};
use super::{Letter, Rpc};

/// The sentence for a line that the system has not counted yet.
pub fn line(system: &Rpc, line: &Line) -> String {
    match *line {
        Line::Asked(order, 1, _) => format!("{} sends request {order}.", name(order.client)),
        Line::Asked(order, ..) => format!(
            "{} has had no reply, and retries {order}.",
            name(order.client)
        ),
        Line::Done(receipt, _) => match system.orders.get(receipt.order) {
            Some(fate) if fate.times > 0 => format!(
                "The server executes {} again, which is a duplicate.",
                receipt.order
            ),
            _ => format!("The server executes {}.", receipt.order),
        },
        Line::Repeated(order, receipt, _) if receipt.order.client != order.client => {
            format!(
                "The server mistakes {order} for a retry of {}.",
                receipt.order
            )
        }
        Line::Repeated(order, ..) => {
            format!("The server recognises {order} and sends a cached reply.")
        }
        Line::Over(order, Some(receipt)) => format!(
            "{} gets the reply to {}.",
            name(order.client),
            receipt.order
        ),
        Line::Over(order, None) => format!(
            "{} has had no reply, and gives up on {order}.",
            name(order.client)
        ),
    }
}

pub fn loss(letter: &Letter) -> String {
    match letter.is_answer {
        true => format!("The reply to {} is lost.", letter.order),
        false => format!("Request {} is lost.", letter.order),
    }
}
