//! The terminal's scripts for the canary deployment guide, a tutorial written for real machines
//! whose command lines users can paste here.

use std::fmt::Write;

use faultline_runtime::text::excerpt;
use faultline_runtime::typed::{CommandLine, Endpoint, Guide, Prints, Script, Typed};
use faultline_runtime::{CommandError, Lab, Scene};
use faultline_sim::NodeId;

use super::log::{Routing, Status};
use super::process::{COORDINATOR, host_name};
use super::{Canary, Phase, phase};

pub const GUIDE: Guide = Guide::new(SCRIPTS, endpoints);

const SCRIPTS: &[Script] = &[
    Script::new("run_nodes.py", &["ROLE"], run_node),
    Script::new("query_system.py", &[], |lab, _| {
        Ok(Typed::text(query(lab.scene())))
    }),
    Script::new("curl", &["..."], curl),
    Script::new("ls", &["FOLDER"], ls),
    Script::new("cat", &["FILE"], cat),
];

const HOSTS: [&str; 3] = ["192.168.1.100", "192.168.1.101", "192.168.1.102"];
/// Node A's port for its peers; B and C have the next ones.
const CONTROL_PORT: u32 = 60_001;
/// Node A's port for requests; B and C have the next ones.
const DATA_PORT: u32 = 50_051;
/// The roles of A, B and C, as `run_nodes.py` names them.
const ROLES: [&str; 3] = ["coordinator", "participant_b", "participant_c"];

fn endpoints(lab: &Lab) -> Vec<Endpoint> {
    let nodes = lab.kernel().ids().zip(HOSTS);
    let ports = |(node, host): (NodeId, _)| {
        [CONTROL_PORT, DATA_PORT].map(|first| Endpoint {
            node,
            host,
            port: first + node.0,
        })
    };
    nodes.flat_map(ports).collect()
}

/// The lines that a node logs when it starts.
pub fn banner(node: NodeId) -> [String; 3] {
    let role = match node {
        COORDINATOR => "Coordinator",
        _ => "Participant",
    };
    let peer = |(id, host)| {
        format!(
            "'{}': ('{host}', {})",
            host_name(NodeId(id)),
            CONTROL_PORT + id
        )
    };
    let peers: Vec<String> = (0..).zip(HOSTS).map(peer).collect();
    [
        format!(
            "{role} started, listening on 0.0.0.0:{}",
            CONTROL_PORT + node.0
        ),
        format!("Data plane on 0.0.0.0:{}", DATA_PORT + node.0),
        format!("Peers: {{{}}}", peers.join(", ")),
    ]
}

fn run_node(lab: &Lab, line: &CommandLine) -> Result<Typed, CommandError> {
    let role = ROLES
        .iter()
        .position(|role| Some(*role) == line.positional());
    role.map(|role| start(lab.scene(), NodeId(role as u32)))
        .ok_or_else(|| CommandError(format!("run_nodes.py needs {}", ROLES.join(" or "))))
}

fn curl(lab: &Lab, line: &CommandLine) -> Result<Typed, CommandError> {
    let (request, node) = line.connect(lab)?;
    Ok(Typed::text(match &*request.path {
        _ if request.port != DATA_PORT + node.0 => "curl: (52) Empty reply from server".into(),
        "routing/state" if request.method == "GET" => state(lab.scene(), node),
        "routing/state" => r#"405 {"detail":"Method Not Allowed"}"#.into(),
        other => format!(
            r#"404 {{"detail":"There is no /{}; ask for /routing/state"}}"#,
            excerpt(other)
        ),
    }))
}

fn ls(lab: &Lab, line: &CommandLine) -> Result<Typed, CommandError> {
    match line.positional().unwrap_or(".").trim_end_matches('/') {
        "." => Ok(Typed::text(
            "logs/\nOnly the nodes' logs are simulated; the scripts need no other files.",
        )),
        "logs" => {
            let files = lab
                .kernel()
                .ids()
                .map(|id| format!("{}.log", host_name(id)));
            Ok(Typed::text(files.collect::<Vec<_>>().join("\n")))
        }
        other => Err(no_file(other)),
    }
}

fn cat(lab: &Lab, line: &CommandLine) -> Result<Typed, CommandError> {
    let path = line.positional().unwrap_or_default();
    let matches_path = |id: &NodeId| path == format!("logs/{}.log", host_name(*id));
    let node = lab
        .kernel()
        .ids()
        .find(matches_path)
        .ok_or_else(|| no_file(path))?;
    Ok(Typed::text(log(lab.scene(), node)))
}

fn no_file(path: &str) -> CommandError {
    CommandError(format!(
        "'{}' does not exist: only the nodes' files in logs/ are simulated",
        excerpt(path)
    ))
}

/// Starts a node, and shows its output until it is stopped.
fn start(run: &Scene<Canary>, node: NodeId) -> Typed {
    let since = run.line_count();
    let name = host_name(node);
    let read = move |lab: &Lab| {
        let run = lab.scene::<Canary>();
        let node_lines = run
            .log_after(since)
            .filter(|(_, author, _)| *author == node);
        let lines = node_lines.map(|(.., line)| format!("[{name}] {line}"));
        lines.collect::<Vec<_>>().join("\n")
    };
    Typed {
        prints: Prints::live(read, Some(format!("crash {}", run.name(node)))),
        ..Typed::starts(run, node, "")
    }
}

/// The status that a node reports in response to a query.
fn status(run: &Scene<Canary>, node: NodeId) -> &'static str {
    match phase(run, node) {
        Phase::InDoubt => "PREPARED",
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

/// A node's write-ahead log as text.
fn log(run: &Scene<Canary>, node: NodeId) -> String {
    let entries = run.disk(node).log.iter().map(|(state, status)| {
        let status = match status {
            Status::Prepared => "PREPARED",
            Status::Committed => "COMMITTED",
            Status::Aborted => "ABORTED",
        };
        let version = state.version;
        let weights = state.weights();
        let id = state.transaction;
        format!("txid {id}: v{version} {status} {weights}")
    });
    let entries: Vec<_> = entries.collect();
    if entries.is_empty() {
        "(nothing was proposed yet)".into()
    } else {
        entries.join("\n")
    }
}

/// The output of `query_system.py`: each node's routing state and health.
pub fn query(run: &Scene<Canary>) -> String {
    let line = "=".repeat(60);
    let mut out = format!("{line}\nQuerying Canary Deployment System State\n{line}\n");
    for id in run.ids() {
        let name = format!("[Node {}]", run.name(id));
        let node = run.node(id);
        // Writing to a `String` cannot fail.
        let _ = if run.is_up(id) {
            let version = node.routing.version;
            let weights = node.routing.weights();
            let status = status(run, id);
            let model = if node.last_was_new { "v2" } else { "v1" };
            writeln!(
                out,
                "\n{name} Routing State v{version}\n  Status: {status}\n  Weights: {weights}\n\n\
                 {name} Health Snapshot\n  {}\n\n\
                 {name} Prediction routed to: {model}",
                node.health
            )
        } else if !run.is_down(id) {
            writeln!(out, "\n{name} Request timed out")
        } else {
            writeln!(out, "\n{name} Connection refused")
        };
    }
    out
}
