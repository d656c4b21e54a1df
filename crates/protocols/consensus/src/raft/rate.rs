//! Changing the clients' request rate in mid-run.

use faultline_runtime::traffic::live;
use faultline_runtime::{Scene, System};
use faultline_sim::Span;

use super::process::{Node, NodeCommand};

/// Gives every client a new interval, and returns a sentence that says so.
pub fn set_interval<S: System<Process = Node>>(run: &mut Scene<S>, interval: Span) -> String {
    run.reconfigure(live::RATE_MARK).write_every = interval;
    for client in run.config().clients() {
        run.world.command(client, NodeCommand::Rate);
    }
    live::clients_send(run.config().users.clients, interval, true)
}
