//! What a user can do with the roll-out.

use super::Canary;
use super::process::{COORDINATOR, Order};
use faultline_runtime::commands::{Names, Words};
use faultline_runtime::text::excerpt;
use faultline_runtime::{CommandError, CommandSpec, OwnCommand, ReadCommand, Scene};

pub const SPECS: &[CommandSpec] = &[
    CommandSpec {
        usage: "rollout <percent>",
        label: "Roll out to",
        help: "The coordinator proposes sending this percentage of traffic, 0 to 100, to the \
               new model.",
    },
    CommandSpec {
        usage: "degrade <node>",
        label: "Make it unhealthy",
        help: "The node's latency and error rate rise above their limits.",
    },
    CommandSpec {
        usage: "recover <node>",
        label: "Make it healthy",
        help: "The node's latency and error rate return to their initial values.",
    },
    CommandSpec {
        usage: "go-alone <node>",
        label: "Commit unilaterally",
        help: "A prepared participant commits without knowing the decision, which two-phase \
               commit forbids.",
    },
];

type Own = OwnCommand<Canary>;

pub fn read(words: &Words, names: Names) -> ReadCommand<Canary> {
    match words.verb() {
        "rollout" => Some(roll_out(words)),
        "degrade" => Some(Own::for_node(words, names, Order::Degrade)),
        "recover" => Some(Own::for_node(words, names, Order::Recover)),
        "go-alone" => Some(Own::for_node(words, names, Order::GoAlone)),
        _ => None,
    }
}

fn roll_out(words: &Words) -> Result<Own, CommandError> {
    let [given] = words.arguments("rollout <percent>")?;
    let percent = given.trim_end_matches('%').parse().ok();
    let percent: u32 = percent.filter(|percent| *percent <= 100).ok_or_else(|| {
        let given = excerpt(given);
        CommandError(format!(
            "'{given}' is not a valid percentage; use a whole number from 0 to 100"
        ))
    })?;
    let text = format!("rollout {percent}");
    Ok(Own::new(text, move |run: &mut Scene<Canary>| {
        if run.is_up(COORDINATOR) && run.disk(COORDINATOR).in_doubt().is_some() {
            return Err(CommandError(
                "the coordinator is still collecting votes; try again in a moment".into(),
            ));
        }
        run.ask(COORDINATOR, Order::RollOut { percent })
    }))
}
