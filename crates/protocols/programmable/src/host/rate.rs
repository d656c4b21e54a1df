//! Changing the request rate while the workload runs.

use std::rc::Rc;

use faultline_runtime::commands::Words;
use faultline_runtime::traffic::live;
use faultline_runtime::{CommandError, CommandSpec, OwnCommand, Scene};

use super::Profile;
use super::judge::Judge;
use super::message::Body;

pub const SPEC: CommandSpec = CommandSpec {
    help: "All clients together make this many requests per second from now on.",
    ..live::RATE
};

/// The message type of the command that tells a client that the rate has changed. It contains a
/// space so that the user's `tell` command, whose types are single words, cannot send it.
pub const ORDER: &str = "new rate";

pub fn read<P: Profile<NodeCommand = Body>>(
    words: &Words,
    judge: fn(&mut P) -> &mut Judge,
) -> Result<OwnCommand<P>, CommandError> {
    let rate: u32 = live::read_param(words, "per-second", P::info().params, "rate")?.read("rate");
    let text = format!("rate {rate}");
    Ok(OwnCommand::new(text, move |run: &mut Scene<P>| {
        let now = run.now();
        if !run.config().has_requests_after(now) {
            let reason = "no client has any more requests to send; set the parameter rate instead";
            return Err(CommandError(reason.into()));
        }
        Rc::make_mut(run.reconfigure(live::RATE_MARK)).change_rate(now, rate);
        let settings = Rc::clone(run.config());
        for client in run.ids().filter(|node| settings.is_client(*node)) {
            run.world.command(client, Body::new(ORDER, []));
        }
        judge(&mut run.system).settings = settings;
        Ok(())
    }))
}
