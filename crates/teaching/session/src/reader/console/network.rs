//! Network diagnostics, answered from the simulated run. Nothing here opens a socket.

use faultline_sim::{NodeId, Status};
use faultline_systems::commands::Names;
use faultline_systems::text::{excerpt, listed};
use faultline_systems::typed::{CommandLine, is_local};
use faultline_systems::{CommandError, Lab};

use super::shell::ignored;

/// The most rows of a listing.
const MAX_ROWS: usize = 20;

fn join_limited(mut lines: Vec<String>) -> String {
    if let Some(more @ 1..) = lines.len().checked_sub(MAX_ROWS) {
        lines.truncate(MAX_ROWS);
        lines.push(format!("and {more} more"));
    }
    lines.join("\n")
}

fn status_phrase(lab: &Lab, node: NodeId) -> &'static str {
    match lab.kernel().status(node) {
        Some(Status::Up) => "runs",
        Some(Status::Paused) => "is paused",
        Some(Status::Down) | None => "is down",
    }
}

/// The output of `status`: whether each node is running, paused or down.
pub fn status(lab: &Lab) -> String {
    let nodes = lab.kernel().ids().zip(lab.node_names());
    join_limited(
        nodes
            .map(|(node, name)| format!("{name:<10} {}", status_phrase(lab, node)))
            .collect(),
    )
}

/// The output of `netstat`: the open ports. A paused process keeps its ports; a crashed one does
/// not.
pub fn netstat(lab: &Lab) -> String {
    let names = lab.node_names();
    let mut endpoints = lab.endpoints();
    if endpoints.is_empty() {
        return format!("The nodes of this system have no ports.\n{}", status(lab));
    }
    endpoints.retain(|endpoint| lab.kernel().status(endpoint.node) != Some(Status::Down));
    if endpoints.is_empty() {
        return "No node is listening.".into();
    }
    let lines = endpoints.iter().map(|endpoint| {
        let name = &names[endpoint.node.index()];
        let state = status_phrase(lab, endpoint.node);
        format!(
            "tcp  {}:{}  LISTEN  node {name} {state}",
            endpoint.host, endpoint.port
        )
    });
    join_limited(lines.collect())
}

/// The nodes' IP addresses.
pub fn addresses(lab: &Lab) -> String {
    let names = lab.node_names();
    let mut endpoints = lab.endpoints();
    endpoints.retain(|endpoint| !is_local(endpoint.host));
    endpoints.dedup_by_key(|endpoint| endpoint.node);
    if endpoints.is_empty() {
        return "inet 127.0.0.1  all nodes".into();
    }
    let lines = endpoints.iter().map(|endpoint| {
        format!(
            "inet {}  node {}",
            endpoint.host,
            names[endpoint.node.index()]
        )
    });
    join_limited(lines.collect())
}

/// The output of `ping`: whether the other nodes would get a reply from a node.
pub fn ping(lab: &Lab, host: &str) -> String {
    if is_local(host) {
        return status(lab);
    }
    let names = lab.node_names();
    let kernel = lab.kernel();
    let at_address = lab
        .endpoints()
        .into_iter()
        .find(|endpoint| endpoint.host == host);
    let is_ip_address = host.split('.').count() == 4;
    if at_address.is_none() && is_ip_address {
        return format!(
            "Skipped ping: no simulated node has the address {host}, and real machines are not needed."
        );
    }
    let node =
        match at_address.map_or_else(|| Names(&names).node(host), |endpoint| Ok(endpoint.node)) {
            Ok(node) => node,
            Err(why) => return format!("ping: {why}"),
        };
    let name = &names[node.index()];
    if !kernel.is_up(node) {
        return format!(
            "No reply from {host}: node {name} {}.",
            status_phrase(lab, node)
        );
    }
    let network = kernel.network();
    let is_lost =
        |from, to| network.is_cut(from, to) || network.link(from, to).loss_percent >= 100.0;
    let others = kernel.running().filter(|other| *other != node);
    let (cut, connected): (Vec<_>, Vec<_>) =
        others.partition(|other| is_lost(*other, node) || is_lost(node, *other));
    let cut = listed(cut.iter().map(|other| &names[other.index()]), "and");
    let reply = match (cut.is_empty(), connected.is_empty()) {
        (true, _) => format!("Reply from {host}: node {name} is up."),
        (false, true) => format!("No reply from {host}: node {name} is unreachable from {cut}."),
        (false, false) => format!("Node {name} is up, but unreachable from {cut}."),
    };
    match network.default_link().loss_percent {
        0.0 => reply,
        loss => format!("{reply} The network loses {loss}% of all messages."),
    }
}

/// The output of `curl` when no script handles it.
pub fn curl(lab: &Lab, line: &CommandLine) -> String {
    match line.connect(lab) {
        Ok((request, _)) => format!("Port {} is open, but has no HTTP API here.", request.port),
        Err(why) => why.to_string(),
    }
}

/// Whether a line is a request to a node of this run that is down or paused. Another system that
/// uses the same port must not answer in its place.
pub fn is_unresponsive(lab: &Lab, line: &CommandLine) -> bool {
    let request = line.request().filter(|_| line.program == "curl");
    let endpoint = request.and_then(|request| lab.endpoint(request.port));
    endpoint.is_some_and(|endpoint| !lab.kernel().is_up(endpoint.node))
}

/// Reports the parts of a `curl` line that have no effect.
///
/// # Errors
/// The host is that of one node and the port that of another.
pub fn check_request(lab: &Lab, line: &CommandLine) -> Result<String, CommandError> {
    let Some(request) = line.request().filter(|_| line.program == "curl") else {
        return Ok(String::new());
    };
    let mut unused: Vec<&str> = request.ignored.iter().map(String::as_str).collect();
    let host = format!("host {}", excerpt(&request.host));
    if !is_local(&request.host) {
        let mut on_host = lab.endpoints();
        on_host.retain(|endpoint| endpoint.host == request.host);
        if on_host.is_empty() {
            unused.push(&host);
        } else if on_host.iter().all(|endpoint| endpoint.port != request.port) {
            return Err(CommandError(request.refused()));
        }
    }
    Ok(ignored(&unused))
}
