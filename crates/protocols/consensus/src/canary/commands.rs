//! The commands for a rollout.

use super::Canary;
use super::process::{COORDINATOR, NodeCommand, Settings};
use faultline_runtime::commands::{Names, Words};
use faultline_runtime::text::excerpt;
use faultline_runtime::traffic::live;
use faultline_runtime::{CommandError, CommandSpec, OwnCommand, ReadCommand, Scene};
use faultline_sim::Span;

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
        help: "The node's latency and error rate return to their base values.",
    },
    CommandSpec {
        usage: "go-alone <node>",
        label: "Commit unilaterally",
        help: "A prepared participant commits without knowing the decision, which two-phase \
               commit forbids.",
    },
    live::RATE,
    live::EVERY,
    CommandSpec {
        usage: "errors <percent>",
        label: "Set the error rate",
        help: "Sets every node's base error rate from now on.",
    },
    CommandSpec {
        usage: "extra-errors <percent>",
        label: "Set the new model's errors",
        help: "Sets how much higher the new model's error rate is from now on.",
    },
];

/// The most requests per second at each node.
const RATE_MAX: f64 = 500.0;

type CanaryCommand = OwnCommand<Canary>;

pub fn read(words: &Words, names: Names) -> ReadCommand<Canary> {
    match words.verb() {
        "rollout" => Some(read_rollout(words)),
        "degrade" => Some(CanaryCommand::for_node(words, names, NodeCommand::Degrade)),
        "recover" => Some(CanaryCommand::for_node(words, names, NodeCommand::Recover)),
        "go-alone" => Some(CanaryCommand::for_node(words, names, NodeCommand::GoAlone)),
        "errors" => Some(read_errors(words)),
        "extra-errors" => Some(read_extra_errors(words)),
        _ => live::read_pace(words, "predict_every", RATE_MAX, set_interval),
    }
}

fn read_rollout(words: &Words) -> Result<CanaryCommand, CommandError> {
    let [given] = words.arguments("rollout <percent>")?;
    let percent = given.trim_end_matches('%').parse().ok();
    let percent: u32 = percent.filter(|percent| *percent <= 100).ok_or_else(|| {
        let given = excerpt(given);
        CommandError(format!(
            "'{given}' is not a valid percentage; use a whole number from 0 to 100"
        ))
    })?;
    let text = format!("rollout {percent}");
    Ok(CanaryCommand::new(text, move |run: &mut Scene<Canary>| {
        if run.is_up(COORDINATOR) && run.disk(COORDINATOR).in_doubt().is_some() {
            return Err(CommandError(
                "the coordinator is still collecting votes; try again in a moment".into(),
            ));
        }
        run.ask(COORDINATOR, NodeCommand::RollOut { percent })
    }))
}

fn set_interval(run: &mut Scene<Canary>, interval: Span) -> Result<(), CommandError> {
    run.reconfigure(live::RATE_MARK).predict_every = interval;
    let sentence = format!("Each node's client {}.", live::sends(interval));
    announce(run, &NodeCommand::Rate, sentence);
    Ok(())
}

fn read_errors(words: &Words) -> Result<CanaryCommand, CommandError> {
    let percent = read_percent(words, "error_rate_percent")?;
    Ok(CanaryCommand::new(
        format!("errors {percent}"),
        move |run| {
            run.reconfigure(&format!("{percent}% errors"))
                .error_rate_percent = percent;
            run.retitle();
            announce(
                run,
                &NodeCommand::Errors,
                format!("The base error rate is now {percent}%."),
            );
            Ok(())
        },
    ))
}

fn read_extra_errors(words: &Words) -> Result<CanaryCommand, CommandError> {
    let percent = read_percent(words, "canary_extra_errors_percent")?;
    Ok(CanaryCommand::new(
        format!("extra-errors {percent}"),
        move |run| {
            run.reconfigure("v2 changed").canary_extra_errors_percent = percent;
            let sentence = format!("An extra {percent}% of v2's requests now fail.");
            announce(run, &NodeCommand::ExtraErrors, sentence);
            Ok(())
        },
    ))
}

fn read_percent(words: &Words, param: &str) -> Result<f64, CommandError> {
    Ok(live::read_param(words, "percent", Settings::PARAMS, param)?.float(param))
}

/// Narrates a new setting and notifies the nodes. A crashed node reads the setting when it
/// restarts.
fn announce(run: &mut Scene<Canary>, command: &NodeCommand, sentence: String) {
    run.system.journal.tell(run.world.now(), sentence);
    for node in run.ids() {
        run.world.command(node, command.clone());
    }
}
