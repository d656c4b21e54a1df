//! The command lines of the roll-out's hand-out.

use std::fmt::Write;

use faultline_runtime::text::excerpt;
use faultline_runtime::typed::{CommandLine, Prints, ReadTyped, Typed};
use faultline_runtime::{CommandError, Scene};
use faultline_sim::NodeId;

use super::log::{Routing, Status};
use super::process::host_name;
use super::{Canary, Phase, phase};

/// The port at which machine A answers; B and C have the next ones.
const DATA_PORT: u32 = 50_051;
/// What runs on A, B and C.
const ROLES: [&str; 3] = ["coordinator", "participant_b", "participant_c"];

pub fn read(run: &Scene<Canary>, line: &CommandLine) -> ReadTyped {
    let argument = line.arguments.last().map_or("", String::as_str);
    Some(match &*line.program {
        "run_nodes.py" => {
            let role = ROLES.iter().position(|role| *role == argument);
            role.map(|role| start(run, NodeId(role as u32)))
                .ok_or_else(|| CommandError(format!("run_nodes.py needs {}", ROLES.join(" or "))))
        }
        "query_system.py" => Ok(Typed::text(query(run))),
        "curl" => {
            let request = line.request()?;
            let node = NodeId(request.port.checked_sub(DATA_PORT)?);
            if node.0 >= run.node_count() {
                return None;
            }
            Ok(Typed::text(match &*request.path {
                _ if run.is_down(node) => request.refused(),
                "routing/state" => state(run, node),
                other => format!(
                    r#"404 {{"detail":"There is no /{}; ask for /routing/state"}}"#,
                    excerpt(other)
                ),
            }))
        }
        "ls" if argument.starts_with("logs") => {
            let files = run.ids().map(|id| format!("{}.log", host_name(id)));
            Ok(Typed::text(files.collect::<Vec<_>>().join("\n")))
        }
        "cat" => {
            let is_its = |id: &NodeId| argument == format!("logs/{}.log", host_name(*id));
            Ok(Typed::text(log(run, run.ids().find(is_its)?)))
        }
        _ => return None,
    })
}

/// Starts a machine, and shows what it prints until it is stopped.
fn start(run: &Scene<Canary>, node: NodeId) -> Typed {
    let (since, name) = (run.now(), host_name(node));
    let read = move |lab: &faultline_runtime::Lab| {
        let run = lab.scene::<Canary>();
        let own = run.log().filter(|(at, by, _)| *at >= since && *by == node);
        let lines = own.map(|(.., line)| format!("[{name}] {line}"));
        lines.collect::<Vec<_>>().join("\n")
    };
    Typed {
        prints: Prints::Live(
            std::rc::Rc::new(read),
            Some(format!("crash {}", run.name(node))),
        ),
        ..Typed::starts(run, node, "")
    }
}

/// By what a machine goes, as it is told to who asks.
fn status(run: &Scene<Canary>, node: NodeId) -> &'static str {
    match phase(run, node) {
        Phase::Promised(..) => "PREPARED",
        _ => "COMMITTED",
    }
}

fn state(run: &Scene<Canary>, node: NodeId) -> String {
    let Routing {
        version,
        percent,
        transaction,
        ..
    } = run.node(node).routing;
    let [old, new] = [100 - percent, percent].map(|part| f64::from(part) / 100.0);
    let status = status(run, node);
    format!(
        r#"{{"version":{version},"stable_model_id":"v1","canary_model_id":"v2","weights":{{"v1":{old:?},"v2":{new:?}}},"status":"{status}","txid":{transaction}}}"#
    )
}

/// What a machine's disk remembers of all proposals.
fn log(run: &Scene<Canary>, node: NodeId) -> String {
    let entries = run.disk(node).log.iter().map(|(state, status)| {
        let status = match status {
            Status::Prepared => "PREPARED",
            Status::Committed => "COMMITTED",
            Status::Aborted => "ABORTED",
        };
        let (version, weights, id) = (state.version, state.weights(), state.transaction);
        format!("txid {id}: v{version} {status} {weights}")
    });
    let entries: Vec<_> = entries.collect();
    match entries.is_empty() {
        true => "(nothing was proposed yet)".into(),
        false => entries.join("\n"),
    }
}

/// What each machine answers when it is asked how it is.
pub fn query(run: &Scene<Canary>) -> String {
    let line = "=".repeat(60);
    let mut out = format!("{line}\nQuerying Canary Deployment System State\n{line}\n");
    for id in run.ids() {
        let (name, node) = (format!("[Node {}]", run.name(id)), run.node(id));
        // Writing to a text does not fail.
        let _ = if run.is_up(id) {
            let (version, weights) = (node.routing.version, node.routing.weights());
            let (status, model) = (status(run, id), if node.last_was_new { "v2" } else { "v1" });
            writeln!(
                out,
                "\n{name} Routing State v{version}\n  Status: {status}\n  Weights: {weights}\n\n\
                 {name} Health Snapshot\n  {}\n\n\
                 {name} Prediction routed to: {model}",
                node.health
            )
        } else {
            writeln!(out, "\n{name} Connection refused")
        };
    }
    out
}
